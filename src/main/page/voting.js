// What this peer knows about the Raft voters.
import { signals } from "./signals.js";

/** `{ voters, missing }` while this node or another one has no quorum; otherwise null. */
export const quorumLoss = () => signals.quorumLoss;

/** Whether a recovery can succeed without a choice between sets of data. */
export const recoverable = () => Boolean(quorumLoss()) && quorumLoss()?.recoverable !== false && !signals.dataConflict;

/**
 * What a member has to do with the vote, as `{ votes, leads }`, each since when; null if nothing.
 *
 * @param {string} name
 * @param {Api.Stats["voting"]} voting
 */
export function partOf(name, voting) {
  const at = voting?.voters.indexOf(name) ?? -1;
  return !voting || at < 0 ? null : { votes: voting.votersSince?.[at], leads: name === voting.leader ? voting.leaderSince : null };
}
