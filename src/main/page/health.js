// Presents the health result of the server. The rules are in the Java package io.gossip.monitoring.health.
import { computed, h, onMounted } from "./lib/vue.js";
import { ForceLeave, Join } from "./actions.js";
import { causeOf } from "./causes.js";
import { cluster, events, members } from "./cluster.js";
import { act } from "./dialog.js";
import { watchDrift } from "./drift.js";
import { count } from "./figures.js";
import { addressOf, turn } from "./filter.js";
import { LANGUAGE } from "./language.js";
import { MemberLink, Names } from "./links.js";
import { machine } from "./machine.js";
import { Mark } from "./marks.js";
import { tagsText, visible } from "./names.js";
import { prose } from "./prose.js";
import { Recover } from "./recovery.js";
import { signals } from "./signals.js";
import { askSession, refusalOf } from "./session.js";
import { Ago, clock, exact, peerNow, shortTime } from "./time.js";

const LISTED = 3; // failed members with a row of their own
/** @type {Record<string, string>} */
const TONES = { ok: "alive", notice: "leaving", warning: "suspect", critical: "failed" };

/** @param {string} severity */
const toneOf = (severity) => TONES[severity] ?? "left";

/**
 * The server keeps tag values out of its texts, because they may be secret, and sends them separately.
 *
 * @param {Finding} finding
 */
function textOf({ text, tags = {} }) {
  const [key] = Object.keys(tags);
  const reference = key && [`the same ${key} tags`, `the same ${key} tag`].find((words) => text.includes(words));
  return visible(reference ? text.replace(reference, () => tagsText(tags)) : text);
}

/** Worst first. */
export const findings = computed(() => (signals.health?.findings ?? []).map((finding) => ({ ...finding, title: visible(finding.title), text: textOf(finding), id: finding.code, tone: toneOf(finding.severity) })));

/** What follows the headline where the findings are not listed. It names them, so that it is not read as more members. */
export const moreFindings = computed(() => findings.value.length > 1 ? `+${count(findings.value.length - 1, "other finding")}` : "");

/** `{ tone, text }`: the headline, which is never green without a result. */
export const verdict = computed(() => {
  const { health } = signals;
  if (!cluster.listed || !health) {
    return { tone: "left", text: clock.past == null ? signals.healthProblem || "Loading…" : machine.explaining ? "Loading…" : "This recording contains no health data." };
  }
  return { tone: toneOf(health.status), text: visible(health.headline ?? "") };
});

/** @type {(label: string, action: { id: string, forOwner?: boolean }, given?: object) => Vue.Child} */
const Act = (label, action, given) => clock.past == null && !refusalOf(action)
  ? h("button", { type: "button", class: "plain", onClick: () => act(action, given) }, label) : null;

/** @param {number} at */
const Since = (at) => h("span", { class: "since", title: exact(at) }, ["since ", shortTime(at), " (", h(Ago, { at }), ")"]);

/**
 * What the page offers next to the advice, by the code of the finding.
 *
 * @type {Record<string, (advice: string) => Vue.Child>}
 */
const CONTROLS = {
  quorum: (advice) => advice.includes("gossip recover") ? Act("Recover…", Recover) : null,
  "data-conflict": () => h("a", { href: "?page=cluster", onClick: (/** @type {MouseEvent} */ event) => turn(event, "cluster") }, "Compare the data"),
  alone: () => Act("Join a cluster…", Join),
  agreement: () => h("a", { href: "?page=views", onClick: (/** @type {MouseEvent} */ event) => turn(event, "views") }, "Compare views"),
};

/**
 * The server puts commands in single quotes.
 *
 * @param {string} text
 */
export const withCommands = (text) => visible(text).split(/'(gossip [^']+)'/).flatMap((part, i) => i % 2 ? h("code", part) : prose(part));

/** @param {Finding} finding */
const Advice = ({ code, advice }) => advice ? h("p", { class: "next" }, [
  h("span", { class: "arrow", "aria-hidden": "true" }, "→"), h("span", [...withCommands(advice), " ", CONTROLS[code]?.(advice)]),
]) : null;

/** @param {Finding} finding */
function FailedMembers({ members: names, count: total }) {
  const rest = total - LISTED;
  const rows = names.slice(0, LISTED).flatMap((name) => members.value.get(name) ?? []).filter((member) => member.state === "failed");
  return [
    h("ul", rows.map((member) => h("li", { key: member.name, class: "lost say" }, [
      h(MemberLink, { name: member.name }), " ", h("code", addressOf(member)), " ", Since(member.since), " ", h("span", { class: "cause" }, causeOf(member).cause), " ",
      rest > 0 ? null : Act("Mark as left…", ForceLeave, { name: member.name }),
    ]))),
    rest > 0 ? h("p", { class: "rest" }, h("a", {
      href: "?state=failed&page=members", onClick: (/** @type {MouseEvent} */ event) => turn(event, "members", { states: ["failed"], text: "" }),
    }, `${rest.toLocaleString(LANGUAGE)} more`)) : null,
  ];
}

/** @param {Finding} finding */
function Concerned({ members: names, count: total, since }) {
  const complete = names.length === total;
  return total || since ? h("p", { class: "say" }, [
    h(Names, { names, most: complete ? undefined : names.length }), complete ? " " : ` (${total.toLocaleString(LANGUAGE)} in total) `, since ? Since(since) : null,
  ]) : null;
}

/** @type {(finding: Finding & { tone: string }, i: number) => Vue.Node} */
const FindingItem = (finding, i) => h("li", { key: `${finding.code} ${i}`, class: ["finding", `is-${finding.code}`, `tone-${finding.tone}`] }, [
  i ? h("h3", [h(Mark, { shape: finding.tone }), h("span", prose(finding.title))]) : null,
  finding.code === "failed" ? FailedMembers(finding) : Concerned(finding),
  finding.text ? h("p", { class: "say" }, h("span", prose(finding.text))) : null,
  Advice(finding),
]);

/** The headline as a link to the overview, for all other pages. */
export const HealthLine = {
  setup() {
    watchDrift();
    return () => {
      const { tone, text } = verdict.value;
      return h("a", { class: ["health-line", `tone-${tone}`], href: location.pathname, onClick: (/** @type {MouseEvent} */ event) => turn(event, "") },
        [h(Mark, { shape: tone }), h("span", { class: "verdict", role: "status" }, prose(text)), moreFindings.value ? h("span", { class: "more-findings" }, moreFindings.value) : null]);
    };
  },
};

export const Health = {
  setup() {
    watchDrift();
    onMounted(askSession);
    return () => {
      const { tone, text } = verdict.value;
      const last = events.value.find((event) => event.type.startsWith("member-"));
      const list = findings.value;
      return h("section", { class: ["health", `tone-${tone}`, { quiet: !list.length }], "aria-label": "Health" }, [
        h("div", { class: "headline" }, [
          h(Mark, { shape: tone }),
          h("h2", h("span", { class: "verdict", role: "status" }, prose(text))),
          list.length && last && clock.past == null ? h("a", { class: "last", href: "?page=history", onClick: (/** @type {MouseEvent} */ event) => turn(event, "history") }, "What happened?") : null,
          !list.length && last ? h("p", { class: "last" }, ["Last change ", h(Ago, { at: last.at }), peerNow() - last.at < 1000 ? "" : " ago"]) : null,
        ]),
        list.length ? h("ul", { class: "findings" }, list.map(FindingItem)) : null,
      ]);
    };
  },
};
