// The software version of each member. Peers publish it in their shared state, and the member list does not include it.
import { computed } from "./lib/vue.js";
import { drift } from "./drift.js";
import { polled, unpolled } from "./polling.js";
import { get } from "./requests.js";

const KEY = "gossip.config";
const REFRESH_MILLIS = 10_000;

/** @type {Vue.Ref<import("./polling.js").Polled<Api.StateListAnswer>>} */
const latest = unpolled();

/** Other members write these values, so they can have any type. */
const published = computed(() => new Map((latest.value.data?.entries ?? []).flatMap(({ peer, key, value }) => {
  const { version } = /** @type {{ version?: unknown }} */ (value ?? {});
  return key === KEY && typeof version === "string" ? [[peer, version]] : [];
})));

/**
 * Polls for the life of the calling component.
 *
 * @param {string} [member] the only member of interest
 */
export const watchVersions = (member) => polled(() => get(`state?${new URLSearchParams({ only: KEY, ...member ? { peer: member } : {} })}`), REFRESH_MILLIS, { into: latest });

/**
 * A peer publishes nothing while it is alone, but reports its own version with the drift.
 *
 * @param {Api.Member} member
 */
export const versionOf = ({ name, self, version }) => version ?? published.value.get(name) ?? (self ? drift.value?.version : undefined);
