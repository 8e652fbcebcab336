// Who decides about the maps, locks and counters of a clustered Vert.x, and who has which lock.
import { h } from "./lib/vue.js";
import { LANGUAGE } from "./language.js";
import { MemberLink, Names } from "./links.js";
import { visible } from "./names.js";
import { signals } from "./signals.js";
import { Ago, exact, shortTime } from "./time.js";

/** Whether too few voters are there, so that nothing can be decided. */
export const undecided = ({ voters, missing }) => voters.length > 0 && 2 * missing.length >= voters.length;

/** `{ voters, missing }` while this node or another one has no quorum; otherwise null. */
export const quorumLoss = () => signals.quorumLoss ?? (signals.voting && undecided(signals.voting) ? signals.voting : null);

/** Whether a recovery that names no data is possible. */
export const recoverable = () => Boolean(quorumLoss()) && !signals.dataConflict;

const Lock = ({ name, member, fence, since }) => h("tr", { key: name }, [
  h("th", { scope: "row" }, h("bdi", visible(name))),
  h("td", h(MemberLink, { name: member })),
  h("td", { title: exact(since) }, h(Ago, { at: since })),
  h("td", { class: "number" }, String(fence)),
]);

/** Nothing where the start is not known. */
const Since = (at) => at ? h("span", { class: "since", title: exact(at) }, ` since ${shortTime(at)}`) : "";

/** What a member has to do with the vote, as `{ votes, leads }`, each since when; null if nothing. */
export function partOf(name, { voters, votersSince = [], leader, leaderSince } = { voters: [] }) {
  const at = voters.indexOf(name);
  return at < 0 ? null : { votes: votersSince[at], leads: name === leader ? leaderSince : null };
}

const between = (i, n) => i === 0 ? "" : i === n - 1 ? " and " : ", ";

function Deciders(voting) {
  const { leader, leaderSince, term, voters, missing, snapshotAt } = voting;
  const others = voters.filter((name) => name !== leader);
  return h("p", { class: "deciders" }, [
    undecided(voting) ? "Quorum lost: maps, locks and counters are unavailable." : !leader ? "The voters are electing a Raft leader." : [
      "Raft leader: ", h(MemberLink, { name: leader }), Since(leaderSince), ` (term ${term.toLocaleString(LANGUAGE)})`,
      others.length ? ". Other voters: " : "", others.map((name, i) => [between(i, others.length), h(MemberLink, { name, key: name }), Since(partOf(name, voting).votes)]), "."],
    missing.length ? [" Unreachable: ", h(Names, { names: missing }), "."] : "",
    snapshotAt ? [" Last snapshot ", h(Ago, { at: snapshotAt }), " ago."] : "",
  ]);
}

/** Nothing as long as no map, lock or counter has been used. */
export function Voting() {
  const { voting } = signals;
  return voting ? h("section", { class: "voting", "aria-label": "Maps, locks and counters" }, [
    Deciders(voting),
    voting.locks.length ? h("div", { class: "scroll", tabindex: 0, role: "region", "aria-label": "Locks" }, h("table", { class: "plain-table locks" }, [
      h("thead", h("tr", ["Lock", "Holder", "Held for", "Fencing token"].map((label) => h("th", { scope: "col", key: label, class: label.startsWith("Fencing") ? "number" : null }, label)))),
      h("tbody", voting.locks.map(Lock)),
    ])) : null,
  ]) : null;
}
