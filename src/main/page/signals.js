// @ts-nocheck
// What this peer says of the group as a whole and of itself: whether views agree, and what looks wrong.
import { computed, reactive } from "./lib/vue.js";
import { onMemberChange } from "./followed.js";

/** `known` once the peer has told its numbers; `agreement` is null if they say nothing about it. `healthBasis` stands for the member list at the time of the health request. */
export const signals = reactive(nothing());
onMemberChange(() => put(nothing()));

/**
 * @returns {{ known: boolean, agreement: Api.Stats["agreement"] | null, problems: string[], notReady: string, health: Api.ClusterHealth | null, healthProblem: string,
 *   healthBasis: string,
 *   voting: Api.Stats["voting"] | null, quorumLoss: Api.Stats["quorumLoss"] | null, dataConflict: Api.Stats["dataConflict"] | null }}
 */
function nothing() {
  return { known: false, agreement: null, problems: [], notReady: "", health: null, healthProblem: "", healthBasis: "", voting: null, quorumLoss: null, dataConflict: null };
}

/** The same set as long as it holds the same names. */
export const differing = computed((before) => {
  const names = signals.agreement?.differing ?? [];
  return before?.size === names.length && names.every((name) => before.has(name)) ? before : new Set(names);
});

/** The answer of `stats`. */
export function measured(stats) {
  signals.known = true;
  signals.agreement = stats.agreement ?? null;
  signals.problems = stats.problems ?? [];
  signals.notReady = stats.notReady ?? "";
  signals.voting = stats.voting ?? null;
  signals.quorumLoss = stats.quorumLoss ?? null;
  signals.dataConflict = stats.dataConflict ?? null;
}

/** What is known of the present, which the past knows nothing of; to be put back. */
export function taken() {
  const known = { ...signals };
  put(nothing());
  return known;
}

export function put(known) {
  Object.assign(signals, known);
}

export const sentence = (text) => `${text[0].toUpperCase()}${text.slice(1)}${text.endsWith(".") ? "" : "."}`;
