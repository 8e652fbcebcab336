// What History says about one member. Its page repeats those sentences, so that an incident has one explanation.
import { computed, h } from "./lib/vue.js";
import { members } from "./cluster.js";
import { filter } from "./filter.js";
import { origin } from "./freshness.js";
import { Incident } from "./history.js";
import { Loaded } from "./loaded.js";
import { recording } from "./machine.js";
import { polled } from "./polling.js";
import { get } from "./requests.js";
import { clock, peerNow } from "./time.js";

const PERIOD_MILLIS = 3_600_000;
const REFRESH_MILLIS = 5000;
const SHOWN = 3;
const FINDINGS = ["warning", "critical"];

/** @returns {Promise<Api.History>} */
const lastHour = () => get(`history?from=${Math.floor(peerNow() - PERIOD_MILLIS)}${clock.past == null ? "" : `&until=${Math.ceil(clock.past)}`}`);

/**
 * The incidents and findings that concern a member, newest first.
 *
 * @param {Api.History} history
 * @param {string} name
 * @returns {{ at: number, sentences: Api.Sentence[], flapping?: boolean }[]}
 */
const entriesOf = ({ incidents, steps }, name) => [
  ...incidents.filter((incident) => Object.hasOwn(incident.members ?? {}, name)),
  ...steps.filter(({ kind, sentence }) => FINDINGS.includes(kind) && sentence.parts.some((part) => Array.isArray(part) && part.includes(name)))
    .map(({ at, sentence }) => ({ at, sentences: [sentence] })),
].filter(({ at }) => at <= (clock.past ?? Infinity)).sort((a, b) => b.at - a.at);

/**
 * Polls for the life of the calling component.
 *
 * @param {string} name
 */
export function incidentsOf(name) {
  const latest = polled(lastHour, REFRESH_MILLIS, { input: () => [members.value.get(name)?.since, filter.at].join(), past: true });
  const entries = computed(() => {
    const history = origin.value === "recording" ? recording()?.history : latest.value.data;
    return history ? entriesOf(history, name) : [];
  });
  const List = () => [
    entries.value.slice(0, SHOWN).map(Incident),
    entries.value.length > SHOWN ? h("p", { class: "found" }, `The last ${SHOWN} are shown. The History tab lists all.`) : null,
  ];
  return {
    /** A recording tells only whether the member was flapping at its end. */
    isFlapping: () => origin.value !== "recording" && entries.value.some(({ flapping }) => flapping),
    /** Null if there is nothing to tell. */
    draw: () => !entries.value.length && !latest.value.problem ? null
      : h("div", { class: "incidents" }, [origin.value === "recording" ? List() : Loaded(latest.value, "the incidents", List)]),
  };
}
