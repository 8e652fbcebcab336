// @ts-nocheck
// The last hour of what the peer counts, as the server has sampled it; asked for while somebody looks.
import { computed } from "./lib/vue.js";
import { polled, unpolled } from "./polling.js";
import { get } from "./requests.js";

const REFRESH_MILLIS = 5000;
const KEPT_MILLIS = 3_600_000;
const GROUPS = ["rates", "gauges", "p50", "p99"];
const NONE = { times: [], rows: new Map() };
const latest = unpolled();

/** `rows` holds for each `group:name` a value for each of `times`, null where none is known. */
export const samples = computed(() => latest.value.data ?? NONE);

async function ask() {
  const known = samples.value;
  const last = known.times.at(-1) ?? 0;
  return joined(known, await get(last ? `samples?since=${last}` : "samples"));
}

/** Only what is new: an answer to an older question may come late. */
function after(page, last) {
  const first = page.times.findIndex((at) => at > last);
  const cut = (row) => (first < 0 ? [] : row.slice(first));
  const groups = GROUPS.map((group) => [group, Object.fromEntries(Object.entries(page[group] ?? {}).map(([name, row]) => [name, cut(row)]))]);
  return { ...Object.fromEntries(groups), times: cut(page.times) };
}

function joined(known, answer) {
  const page = after(answer, known.times.at(-1) ?? 0);
  const from = (page.times.at(-1) ?? known.times.at(-1) ?? 0) - KEPT_MILLIS;
  const gone = known.times.findIndex((at) => at > from);
  const drop = gone < 0 ? known.times.length : gone;
  const old = known.times.slice(drop);
  const rows = new Map();
  const came = new Map(GROUPS.flatMap((group) => Object.entries(page[group] ?? {}).map(([name, row]) => [`${group}:${name}`, row])));
  for (const key of new Set([...known.rows.keys(), ...came.keys()])) {
    const absent = () => /^p(50|99):/.test(key) ? null : 0; // no measurement is not a latency of 0
    const before = known.rows.get(key)?.slice(drop) ?? old.map(absent);
    rows.set(key, before.concat(came.get(key) ?? page.times.map(absent)));
  }
  return { times: old.concat(page.times), rows };
}

/** For the life of the component that calls it. */
export const watchSamples = () => polled(ask, REFRESH_MILLIS, { into: latest, past: true });
