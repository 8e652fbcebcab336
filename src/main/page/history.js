// One span of time told in sentences, with a link and a file to hand on.
import { computed, h, onUnmounted, ref, shallowRef, watch } from "./lib/vue.js";
import { actionsOf, recoveriesOf } from "./audit.js";
import { copied } from "./clipboard.js";
import { cluster, events, self } from "./cluster.js";
import { save } from "./exports.js";
import { get, link, whileLookedAt } from "./feed.js";
import { filter } from "./filter.js";
import { explanations } from "./groups.js";
import { LANGUAGE } from "./language.js";
import { About, Names } from "./links.js";
import { elsewhere, recording } from "./machine.js";
import { Mark } from "./marks.js";
import { plain, storyOf } from "./story.js";
import { clock, dayOf, exact, longTime, peerNow } from "./time.js";

const SPANS = [["15 min", 900_000], ["1 h", 3_600_000], ["24 h", 86_400_000]];
const USUAL = SPANS[1][1];
const FRESH_MILLIS = 5000;
const TOLD = 500; // sentences
const LOOKS = {
  silent: ["suspect", "suspect"], failed: ["failed", "failed"], answered: ["alive", "alive"], back: ["alive", "alive"], joined: ["join", "alive"], leaving: ["leaving", "leaving"],
  left: ["left", "left"], removed: ["reap", "left"], changed: ["update", "leaving"], differed: ["suspect", "suspect"], "user-event": ["said", "said"], action: ["said", "said"], "no-action": ["said", "suspect"], conflict: ["failed", "failed"], recovery: ["restart", "suspect"],
};

const AND = new Intl.ListFormat("en-GB");
const OF_PEOPLE = ["user-event", "conflict", "action", "no-action"]; // their names are no members

const length = ref(USUAL);

/** What the address names, or else the time until now; an end that people wrote before the beginning does not count. */
const span = () => filter.from ? { from: filter.from, until: Math.max(filter.from + 60_000, filter.until || peerNow()) } : { from: peerNow() - length.value, until: peerNow() };

/** As the browser's field for a moment wants it: by its own clock, without a zone. */
const fieldOf = (at) => new Date(at - new Date(at).getTimezoneOffset() * 60_000).toISOString().slice(0, 16);

/** Each digit that is typed is a moment: `begin` is told before the first. */
const Moment = (label, at, begin, put) => h("label", { class: "moment-field" }, [h("span", label), h("input", {
  type: "datetime-local",
  value: fieldOf(at),
  onFocus: begin,
  onChange: (event) => { const chosen = new Date(event.target.value).getTime(); chosen && put(chosen); },
})]);

const Sentence = (parts) => parts.map((part, i) => Array.isArray(part) ? h(Names, { key: i, names: part, most: 5 }) : part);

const Step = (step) => h("li", { key: `${step.kind} ${step.at}`, class: "event", "data-kind": step.kind }, [
  h(Mark, { shape: LOOKS[step.kind]?.[0], tone: LOOKS[step.kind]?.[1] }),
  h("p", { class: "what" }, OF_PEOPLE.includes(step.kind)
    ? step.sentence.map((part) => Array.isArray(part) ? h("strong", h("bdi", part.join(", "))) : part) : Sentence(step.sentence)),
  h("a", { class: "when", href: `?at=${Math.round(step.until)}`, title: `${exact(step.at)}: show the whole page as it stood then` }, longTime(step.at)),
]);

function textOf(story, { from, until }) {
  const lines = [`${self.value ? `${self.value.name}: ` : ""}${new Date(from).toISOString()} to ${new Date(until).toISOString()}`, location.href, ""];
  story.summary.forEach((sentence) => lines.push(plain(sentence)));
  lines.push("");
  story.steps.forEach((step) => lines.push(`${new Date(step.at).toISOString()}  ${plain(step.sentence)}`));
  return `${lines.join("\n")}\n`;
}

/** What those that were lost have in common, as a sentence of the summary. */
function common({ lost, members }) {
  const [found] = explanations(lost, members);
  return found ? [[`${found.whole ? "These were all members" : "All of them were"} of ${found.key} ${AND.format(found.values)}.`]] : [];
}

/** The address names the span, so that whoever opens it reads the same. */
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
    return () => h("button", { type: "button", class: "button", title: "The address of this page then names this span of time", onClick: copy }, done.value ? "Copied" : "Copy link");
  },
};

export const History = {
  setup() {
    const film = shallowRef(null);
    const actions = shallowRef([]);
    const problem = ref("");
    let closed = false;
    let asked = 0;
    let before = span();
    const begin = () => { before = span(); };
    async function ask() {
      const { from, until } = span();
      asked += 1;
      const mine = asked; // a longer span may be answered after a shorter one that was chosen later
      try {
        const [found, ...done] = elsewhere() ? [recording(), []]
          : await Promise.all([get(`film?from=${Math.floor(from)}&until=${Math.ceil(until)}`), actionsOf(from, until), recoveriesOf(from, until)]);
        if (!closed && mine === asked) {
          actions.value = done.flat();
          film.value = found;
          problem.value = "";
        }
      } catch (failure) {
        if (mine === asked) {
          problem.value = failure.message;
          film.value = null;
        }
      }
    }
    watch(() => [filter.from, filter.until, length.value, cluster.seq, cluster.listed], () => cluster.listed && !(film.value && filter.until) && ask(), { immediate: true });
    watch(() => [filter.from, filter.until], ask);
    whileLookedAt(() => filter.until || ask(), FRESH_MILLIS, () => link.paused && clock.past == null);
    onUnmounted(() => { closed = true; });
    const story = computed(() => {
      const stored = (live) => actions.value.some(({ type, at }) => type === live.type && at === live.at);
      const told = film.value && storyOf(film.value, [...events.value.filter((event) => event.run === "said" && !stored(event)), ...actions.value]);
      return told && { ...told, summary: [...told.summary, ...common(told), ...told.steps.filter(({ kind }) => kind === "recovery").slice(-1).map(({ sentence }) => sentence)] };
    });
    return () => {
      const chosen = span();
      return h("section", { class: "panel history", "aria-label": "History" }, [
        h("div", { class: "toolbar" }, [
          h("h2", "History"),
          About(),
          h("span", { class: "gap" }),
          Moment("from", chosen.from, begin, (from) => hold({ from, until: Math.max(from + 60_000, before.until) })),
          Moment("to", chosen.until, begin, (until) => hold({ from: Math.min(before.from, until - 60_000), until })),
          h("div", { class: "choices", role: "group", "aria-label": "Time span" }, SPANS.map(([label, millis]) => h("button", {
            type: "button", key: label, class: "choice", "aria-pressed": String(!filter.from && length.value === millis),
            onClick: () => { length.value = millis; Object.assign(filter, { from: 0, until: 0 }); },
          }, label))),
          h(Link),
          story.value ? h("button", {
            type: "button", class: "button", onClick: () => save(`history-${new Date(chosen.from).toISOString().slice(0, 16).replaceAll(":", "-")}.txt`, "text/plain;charset=utf-8", textOf(story.value, chosen)),
          }, "Save as text") : null,
        ]),
        !story.value ? h("p", { class: "empty" }, problem.value || "Asking.") : [
          h("p", { class: "summary", role: "status" }, story.value.summary.flatMap((sentence) => [Sentence(sentence), " "])),
          film.value.from > chosen.from + 60_000 && film.value.truncated ? h("p", { class: "found" }, `Nothing is known of the time before ${dayOf(film.value.from)}, ${longTime(film.value.from)}.`) : null,
          h("ol", { class: "log", "aria-label": "What happened, in order" }, story.value.steps.slice(0, TOLD).map(Step)),
          story.value.steps.length > TOLD ? h("p", { class: "found" }, `${(story.value.steps.length - TOLD).toLocaleString(LANGUAGE)} more: choose a shorter time.`) : null,
        ],
      ]);
    };
  },
};
