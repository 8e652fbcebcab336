// Presents the history that the server computes for a period, with a link and a text export.
import { h, ref } from "./lib/vue.js";
import { copied } from "./clipboard.js";
import { cluster, self } from "./cluster.js";
import { save } from "./exports.js";
import { count } from "./figures.js";
import { filter, turnTo } from "./filter.js";
import { About, Names } from "./links.js";
import { Loaded } from "./loaded.js";
import { elsewhere, machine, recording, Recordings, seek } from "./machine.js";
import { Mark } from "./marks.js";
import { tagsText, visible } from "./names.js";
import { polled } from "./polling.js";
import { prose } from "./prose.js";
import { get } from "./requests.js";
import { askSession, session } from "./session.js";
import { exact, longTime, peerNow } from "./time.js";

/** @type {[string, number][]} */
const SPANS = [["15 min", 900_000], ["1 h", 3_600_000], ["24 h", 86_400_000]];
const USUAL = SPANS[1][1];
const FRESH_MILLIS = 5000;
const NEWEST_STEPS = 500;

/** Steps of these kinds are listed however old they are. */
const FAILURES = ["failed", "found-failed", "partition", "critical", "conflict", "data-conflict", "data-discarded", "recovery", "singleton-overlap"];
const INCIDENTS = 10;
/** @type {Record<string, [shape: string, tone: string]>} */
const LOOKS = {
  started: ["restart", "left"], restarted: ["restart", "left"], joined: ["join", "alive"], suspect: ["suspect", "suspect"], responded: ["alive", "alive"], refuted: ["alive", "alive"],
  failed: ["failed", "failed"], "found-failed": ["failed", "failed"], back: ["alive", "alive"], leaving: ["leaving", "leaving"], left: ["left", "left"], "found-left": ["left", "left"],
  "force-left": ["left", "failed"], removed: ["reap", "left"], changed: ["update", "leaving"], maintenance: ["update", "leaving"], differed: ["suspect", "suspect"],
  partition: ["failed", "failed"], "partition-ended": ["alive", "alive"], "user-event": ["said", "said"], conflict: ["failed", "failed"], recovery: ["restart", "suspect"],
  "data-conflict": ["failed", "failed"], "data-discarded": ["restart", "suspect"], action: ["said", "said"], "no-action": ["said", "suspect"],
  critical: ["failed", "failed"], warning: ["suspect", "suspect"], resolved: ["alive", "alive"], "singleton-overlap": ["suspect", "suspect"], "member-restarted": ["restart", "alive"],
};

/** @typedef {{ from: number, until: number }} Period */
/** @typedef {string | string[] | { tags?: Record<string, string>, quote: string }} SentencePart */

const length = ref(USUAL);

/** What the address names, or else the time until now; an end that people wrote before the beginning does not count. */
const span = () => filter.from ? { from: filter.from, until: Math.max(filter.from + 60_000, filter.until || peerNow()) } : { from: peerNow() - length.value, until: peerNow() };

/**
 * As the browser's field for a moment wants it: by its own clock, without a zone.
 *
 * @param {number} at
 */
const fieldOf = (at) => new Date(at - new Date(at).getTimezoneOffset() * 60_000).toISOString().slice(0, 16);

/**
 * Each digit that is typed is a moment: `begin` is told before the first.
 *
 * @type {(label: string, at: number, begin: () => void, put: (at: number) => void) => Vue.Node}
 */
const Moment = (label, at, begin, put) => h("label", { class: "moment-field" }, [h("span", label), h("input", {
  type: "datetime-local",
  value: fieldOf(at),
  onFocus: begin,
  onChange: (/** @type {Event} */ event) => { const chosen = new Date(/** @type {HTMLInputElement} */ (event.target).value).getTime(); chosen && put(chosen); },
})]);

/** @param {Api.Sentence} sentence */
const Sentence = ({ parts }) => /** @type {SentencePart[]} */ (parts).map((part, i) => Array.isArray(part) ? h(Names, { key: i, names: part, most: 5 })
  : typeof part === "string" ? prose(part) : h("strong", { key: i }, h("bdi", part.tags ? tagsText(part.tags) : visible(part.quote))));

/** @param {Api.Sentence[]} list */
const Sentences = (list) => list.flatMap((sentence) => [Sentence(sentence), " "]);

/**
 * A moment of a recording has no address: a link would open the history of this peer instead.
 *
 * @param {number} at
 * @param {number} shown the moment to replay
 */
function When(at, shown) {
  const title = `${exact(at)}: replay from this moment`;
  return elsewhere() ? h("button", { type: "button", class: "plain when", title, onClick: () => { seek(shown); turnTo(""); } }, longTime(at))
    : h("a", { class: "when", href: `?at=${Math.round(shown)}`, title }, longTime(at));
}

/** @type {(step: Api.History["steps"][number], i: number) => Vue.Node} */
const Step = (step, i) => h("li", { key: i, class: "event", "data-kind": step.kind }, [
  h(Mark, { shape: LOOKS[step.kind]?.[0], tone: LOOKS[step.kind]?.[1] }),
  h("p", { class: "what" }, Sentence(step.sentence)),
  When(step.at, step.until),
]);

/** @param {Api.History} history */
function Steps({ steps }) {
  const shown = steps.filter(({ kind }, i) => i >= steps.length - NEWEST_STEPS || FAILURES.includes(kind));
  const omitted = steps.length - shown.length;
  return [
    omitted ? h("p", { class: "found omitted" }, `Before ${longTime(steps[steps.length - NEWEST_STEPS].at)}, only failures are listed, which leaves out ${count(omitted, "row")}. "Save as text" includes all.`) : null,
    h("ol", { class: "log", "aria-label": "Changes, oldest first" }, shown.map(Step)),
  ];
}

/** @type {(incident: { at: number, sentences: Api.Sentence[] }, i: number) => Vue.Node} */
export const Incident = ({ at, sentences }, i) => h("p", { key: i, class: "incident" }, [When(at, at), " ", ...Sentences(sentences)]);

/** @param {Api.History} history */
function Summary({ summary, incidents }) {
  const omitted = incidents.length - INCIDENTS;
  return h("div", { class: "summary", role: "status" }, [
    h("p", [Sentences(summary), omitted > 0 ? `The last ${INCIDENTS} incidents are shown.` : null]),
    incidents.slice(-INCIDENTS).map(Incident),
  ]);
}

/**
 * @param {Api.History} history
 * @param {Period} period
 */
function textOf({ summary, incidents, steps }, { from, until }) {
  /** @type {(at: number, sentences: Api.Sentence[]) => string} */
  const line = (at, sentences) => `${new Date(at).toISOString()}  ${sentences.map(({ text }) => text).join(" ")}`;
  return [
    `${self.value ? `${self.value.name}: ` : ""}${new Date(from).toISOString()} to ${new Date(until).toISOString()}`, ...elsewhere() ? [] : [location.href], "",
    ...summary.map(({ text }) => text), ...incidents.map(({ at, sentences }) => line(at, sentences)), "",
    ...steps.map(({ at, sentence }) => line(at, [sentence])), "",
  ].join("\n");
}

/**
 * Actions are included for users who may read the audit log.
 *
 * @param {Period} period
 * @returns {Promise<Api.History>}
 */
async function historyOf({ from, until }) {
  const period = `from=${Math.floor(from)}&until=${Math.ceil(until)}`;
  session.known || await askSession();
  const audited = session.allowed || ["operator", "admin"].includes(session.role);
  return audited ? get(`history/audited?${period}`).catch((failure) => [401, 403].includes(failure.status) ? get(`history?${period}`) : Promise.reject(failure))
    : get(`history?${period}`);
}

/**
 * The address names the span, so that whoever opens it reads the same.
 *
 * @param {Period} period
 */
function hold({ from, until }) {
  Object.assign(filter, { from: Math.round(from), until: Math.round(until) });
}

const Link = {
  setup() {
    const done = ref(false);
    const copy = async () => {
      hold(span());
      await new Promise((next) => { setTimeout(next); }); // until the address has it
      done.value = await copied(location.href);
      setTimeout(() => { done.value = false; }, 2000);
    };
    return () => h("button", { type: "button", class: "button", title: "Copy a link to this period", onClick: copy }, done.value ? "Copied" : "Copy link");
  },
};

/** @type {(history: Api.History | null | undefined, period: Period) => Vue.Child} */
const SaveText = (history, period) => history && h("button", {
  type: "button",
  class: "button",
  onClick: () => save(`history-${new Date(period.from).toISOString().slice(0, 16).replaceAll(":", "-")}.txt`, "text/plain;charset=utf-8", textOf(history, period)),
}, "Save as text");

/** @type {(controls: Vue.Child[], content: Vue.Child) => Vue.Node} */
const Panel = (controls, content) => h("section", { class: "panel history", "aria-label": "History" }, [
  h("div", { class: "toolbar" }, [h("h2", "History"), About(), h("span", { class: "gap" }), ...controls]),
  content,
]);

/** @param {Api.History} history */
const Contents = (history) => [Summary(history), Steps(history)];

/** A recording has one period, which cannot be changed or linked to. */
function OfRecording() {
  const history = recording()?.history;
  return history ? Panel([SaveText(history, history)], Contents(history))
    : Panel([], h("p", { class: "empty" }, machine.explaining ? "Loading…" : "This recording contains no history. The Events page lists its events."));
}

const OfPeer = {
  setup() {
    let before = span();
    const begin = () => { before = span(); };
    const latest = polled(() => historyOf(span()), FRESH_MILLIS, {
      subject: () => [filter.from, filter.until, length.value].join(),
      input: () => filter.until ? "" : [cluster.seq, filter.at].join(),
      pause: () => filter.until ? Infinity : 0,
      past: true,
    });
    return () => {
      const chosen = span();
      return Panel([
        Moment("From", chosen.from, begin, (from) => hold({ from, until: Math.max(from + 60_000, before.until) })),
        Moment("To", chosen.until, begin, (until) => hold({ from: Math.min(before.from, until - 60_000), until })),
        h("div", { class: "choices", role: "group", "aria-label": "Time span" }, SPANS.map(([label, millis]) => h("button", {
          type: "button", key: label, class: "choice", "aria-pressed": String(!filter.from && length.value === millis),
          onClick: () => { length.value = millis; Object.assign(filter, { from: 0, until: 0 }); },
        }, label))),
        h("div", { class: "files" }, [h(Link), SaveText(latest.value.data, chosen), Recordings(chosen)]),
      ], Loaded(latest.value, "the history", Contents));
    };
  },
};

export const History = () => elsewhere() ? OfRecording() : h(OfPeer);
