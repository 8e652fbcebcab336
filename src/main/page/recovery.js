// The dialog that recovers shared data after the loss of the quorum.
import { h } from "./lib/vue.js";
import { Name as Shown } from "./names.js";
import { post } from "./requests.js";
import { quorumLoss } from "./voting.js";

/** @param {string} name */
const Name = (name) => h("strong", h(Shown, { name }));
/** @param {Vue.Child[]} content */
const P = (...content) => h("p", content);

/**
 * What marking a missing voter as left does to a lost quorum.
 *
 * @param {string} name
 */
export function VoterWarning(name) {
  const loss = quorumLoss();
  if (!loss?.missing.includes(name)) {
    return null;
  }
  return loss.durable || loss.keep || loss.recoverable === false
    ? P("It is a Raft voter, but ", h("strong", "this does not restore the quorum"), ". Overview shows what does.")
    : P("It is a Raft voter and the quorum is lost, so this can start a recovery. ", h("strong", "The latest writes may be lost"),
      ". If it is still running behind a network partition, recovery causes a split brain.");
}

/** @typedef {{ missing: string[], keep: string }} Request */

export const Recover = {
  id: "recover",
  forOwner: true,
  label: "Recover from quorum loss",
  about: "Continue maps, locks and counters from the most advanced reachable copy.",
  danger: true,
  start: () => ({ missing: quorumLoss()?.missing ?? [], keep: quorumLoss()?.keep ?? "" }),
  /** @param {Request} request */
  effect: ({ missing, keep }) => [
    P("Maps, locks and counters continue from the most advanced reachable copy, or start empty if there is none."),
    P(h("strong", "The latest writes may be lost"), ", even if they were acknowledged. This cannot be undone."),
    keep ? P(h("strong", "Fewer nodes are present than expectNodes requires"), ". The data ", h("code", keep),
      " continues on these nodes alone, and may not survive another failure until you add nodes.") : null,
    missing.length ? P("Make sure that these voters are stopped: ", ...missing.flatMap((name, i) => [i ? ", " : "", Name(name)]),
      ". If they are running behind a network partition, recovery causes a ", h("strong", "split brain"), ": both sides accept writes and grant the same locks.") : null,
  ],
  /** @param {Request} request */
  verb: ({ keep }) => keep ? "Recover with fewer nodes" : "Recover",
  /** @param {Request} request */
  run: ({ keep }) => post("recover", keep ? { keep } : {}),
  /** @type {(request: Request, recovery: { message: string }) => Vue.Child} */
  result: (request, { message }) => P(`${message}.`),
};
