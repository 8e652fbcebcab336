// The dialog that recovers shared data after the loss of the quorum.
import { h } from "./lib/vue.js";
import { Name as Shown } from "./names.js";
import { post } from "./requests.js";
import { quorumLoss } from "./voting.js";

const Name = (name) => h("strong", h(Shown, { name }));
const P = (...content) => h("p", content);

export const VoterWarning = (name) => quorumLoss()?.missing.includes(name) && !quorumLoss().durable
  ? P("It is a Raft voter and the quorum is lost, so this can start a recovery. ", h("strong", "The latest writes may be lost"),
    ". If it is still running behind a network partition, recovery causes a split brain.") : null;

export const Recover = {
  id: "recover",
  forOwner: true,
  label: "Recover from quorum loss",
  about: "Continue maps, locks and counters from the most advanced reachable copy.",
  danger: true,
  start: () => ({ missing: quorumLoss()?.missing ?? [] }),
  effect: ({ missing }) => [
    P("Maps, locks and counters continue from the most advanced reachable copy, or start empty if there is none."),
    P(h("strong", "The latest writes may be lost"), ", even if they were acknowledged. This cannot be undone."),
    !missing.length ? null : P("Make sure that these voters are stopped: ", ...missing.flatMap((name, i) => [i ? ", " : "", Name(name)]),
      ". If they are running behind a network partition, recovery causes a ", h("strong", "split brain"), ": both sides accept writes and grant the same locks."),
  ],
  verb: "Recover",
  run: () => post("recover", {}),
  result: (values, { message }) => P(`${message}.`),
};
