// @ts-nocheck
// Members that are set otherwise than this peer, and the versions that run.
import { computed } from "./lib/vue.js";
import { polled, unpolled } from "./polling.js";
import { get } from "./requests.js";

const ASK_MILLIS = 15_000;

const latest = unpolled();

/** @type {{ value: Partial<Api.Drift> | null }} null while it is not known */
export const drift = computed(() => latest.value.problem ? null : latest.value.data);

/** For the life of the component that calls it. */
export const watchDrift = () => polled(() => get("drift"), ASK_MILLIS, { into: latest });

const value = (text) => text ?? "profile default";

/** In one line how a member is set otherwise. */
export function settingsOf({ version, settings, more }) {
  const told = settings.map(({ name, here, there }) => `${name}: ${value(there)} (this peer: ${value(here)})`);
  return [...told, more ? "further settings not reported" : null, `version ${version}`].filter(Boolean).join("; ");
}
