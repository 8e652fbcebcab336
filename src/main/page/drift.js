// @ts-nocheck
// Members that are set otherwise than this peer, and the versions that run.
import { onMounted, shallowRef } from "./lib/vue.js";
import { link, whileLookedAt } from "./feed.js";
import { onMemberChange } from "./followed.js";
import { get } from "./requests.js";

const ASK_MILLIS = 15_000;

/** @type {Pick<Api.Drift, "differ" | "differing" | "versions">} */
const NONE = { differ: 0, differing: [], versions: [] };

export const drift = shallowRef(NONE);
onMemberChange(() => { drift.value = NONE; });

async function ask() {
  if (!document.hidden && !link.paused) {
    drift.value = { ...NONE, ...await get("drift").catch(() => NONE) };
  }
}

/** For the life of the component that calls it. */
export function watchDrift() {
  onMounted(ask);
  whileLookedAt(ask, ASK_MILLIS);
}

const value = (text) => text ?? "profile default";

/** In one line how a member is set otherwise. */
export function settingsOf({ version, settings, more }) {
  const told = settings.map(({ name, here, there }) => `${name}: ${value(there)} (this peer: ${value(here)})`);
  return [...told, more ? "further settings not reported" : null, `version ${version}`].filter(Boolean).join("; ");
}
