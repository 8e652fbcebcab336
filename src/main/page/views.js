// @ts-nocheck
// The view of views: who holds whom alive, as each says itself; what contradicts is lit.
import { computed, h } from "./lib/vue.js";
import { members } from "./cluster.js";
import { Export } from "./exports.js";
import { count } from "./figures.js";
import { rows } from "./filter.js";
import { collator } from "./groups.js";
import { LANGUAGE } from "./language.js";
import { MemberLink } from "./links.js";
import { Loaded } from "./loaded.js";
import { Mark } from "./marks.js";
import { Name } from "./names.js";
import { compare, KEY } from "./opinions.js";
import { lostTogether } from "./outage.js";
import { polled, unpolled } from "./polling.js";
import { get } from "./requests.js";
import { differing, signals } from "./signals.js";
import { Ago, isoOf } from "./time.js";

const REFRESH_MILLIS = 5000;
const DRAWN_AT_MOST = 40;
const TOLD_AT_MOST = 12;
const WORDS = { alive: "alive", not: "not alive", unknown: "not reported", itself: "self" };
const LIT = { "one-way": "one-way link", differs: "differs from the majority", "": "" };
const SHAPES = { alive: "alive", not: "failed", unknown: "reap" };

const told = unpolled();

const ask = () => get(`state?only=${KEY}`).then(({ entries }) => entries.filter(({ key }) => key === KEY));

const compared = computed(() => {
  const { observers, at } = compare(members.value, told.value.data ?? [], signals.agreement?.view ?? "",
    (name) => signals.agreement != null && !differing.value.has(name));
  const wanted = new Set(rows.value.map((member) => member.name));
  const pairs = observers.filter(({ speaks }) => speaks).flatMap(({ member: a }) => [...members.value.values()]
    .filter((b) => wanted.has(a.name) || wanted.has(b.name))
    .map((b) => ({ a, b, ...at(a, b) })).filter(({ lit }) => lit));
  const subjects = rows.value.filter((member) => member.state !== "left" || pairs.some(({ b }) => b === member))
    .sort((x, y) => collator.compare(x.name, y.name));
  return { at, pairs, told: observers.some(({ word }) => word), ...drawn(observers.filter(({ member }) => wanted.has(member.name)), subjects, pairs) };
});

/** Of many, those about whom or by whom something contradicts. */
function drawn(observers, subjects, pairs) {
  if (observers.length <= DRAWN_AT_MOST && subjects.length <= DRAWN_AT_MOST) {
    return { observers, subjects, left: 0 };
  }
  const concerned = new Set(pairs.flatMap(({ a, b }) => [a.name, b.name]));
  const kept = (list, of) => list.filter((item) => concerned.has(of(item).name)).slice(0, DRAWN_AT_MOST);
  const few = kept(observers, ({ member }) => member);
  return { observers: few, subjects: kept(subjects, (member) => member), left: observers.length - few.length };
}

function Cell(a, b, at) {
  const { holds, lit } = at(a, b);
  if (holds === "itself") {
    return h("td", { key: b.name, class: "same" }, h("span", { class: "unseen" }, WORDS.itself));
  }
  return h("td", {
    key: b.name,
    class: [`holds-${holds}`, lit && `lit is-${lit}`],
    "data-lit": lit || null,
    title: `${a.name} ${holds === "unknown" ? "has not reported whether it considers" : holds === "alive" ? "considers" : "does not consider"} ${b.name} alive${lit ? `: ${LIT[lit]}` : ""}`,
  }, [h(Mark, { shape: SHAPES[holds], tone: holds === "not" ? "failed" : "left" }), h("span", { class: "unseen" }, `${WORDS[holds]}${lit ? `, ${LIT[lit]}` : ""}`)]);
}

const Row = ({ member, word, speaks }, subjects, at) => h("tr", { key: member.name, "data-observer": member.name }, [
  h("th", { scope: "row" }, [
    h(MemberLink, { name: member.name }),
    h("span", { class: "group" }, member.self ? "this peer" : word ? [h(Ago, { at: word.at }), " ago"] : ""),
  ]),
  speaks
    ? subjects.map((subject) => Cell(member, subject, at))
    : h("td", { class: "silent", colspan: subjects.length, title: "Serf and memberlist members do not report their view. Peers that have just joined have not reported yet." }, "no report"),
]);

function sentence({ a, b, lit }) {
  const names = [h(MemberLink, { key: "a", name: a.name }), " does not consider ", h(MemberLink, { key: "b", name: b.name }), " alive"];
  return lit === "one-way"
    ? [...names, ", but ", h("strong", h(Name, { name: b.name })), b.state === "alive" || b.state === "suspect" ? " considers it alive" : " is still reporting and considers it alive", ". The link between them works in only one direction."]
    : null;
}

function differs({ a, b, holds }) {
  return [h(MemberLink, { key: "a", name: a.name }), holds === "alive" ? " considers " : " does not consider ", h(MemberLink, { key: "b", name: b.name }), " alive, unlike the majority."];
}

function Findings(pairs) {
  const first = [...pairs].sort((x, y) => (x.lit === "one-way" ? 0 : 1) - (y.lit === "one-way" ? 0 : 1)).slice(0, TOLD_AT_MOST);
  const rest = pairs.length - first.length;
  return h("ul", { class: "sentences", "aria-label": "Disagreements" }, [
    first.map((pair) => h("li", { key: `${pair.a.name} ${pair.b.name}`, "data-lit": pair.lit }, [
      h(Mark, { shape: pair.lit === "one-way" ? "leaving" : "suspect", tone: pair.lit === "one-way" ? "failed" : "suspect" }),
      h("span", sentence(pair) ?? differs(pair)),
    ])),
    rest > 0 ? h("li", { key: "rest" }, `and ${rest.toLocaleString(LANGUAGE)} more`) : null,
  ]);
}

function verdict({ pairs, told: anybody }) {
  const oneWay = pairs.filter(({ lit }) => lit === "one-way").length;
  const other = pairs.length - oneWay;
  if (members.value.size < 2) {
    return "There are no other members.";
  }
  if (!pairs.length) {
    return anybody ? [...members.value.values()].some(lostTogether) ? "All reachable members agree. Members on the other side of the partition may have a different view." : "All views agree." : "No other member has reported its view yet. Serf and memberlist members never report one.";
  }
  return [oneWay && `${oneWay} one-way link${oneWay > 1 ? "s" : ""}`, other && `${other} disagreement${other > 1 ? "s" : ""} with the majority`].filter(Boolean).join(", ");
}

const Legend = (left) => h("p", { class: "scale" }, [
  h("span", { class: "key" }, [h(Mark, { shape: "alive", tone: "left" }), " alive"]),
  h("span", { class: "key" }, [h(Mark, { shape: "failed", tone: "failed" }), " not alive"]),
  h("span", { class: "key" }, [h(Mark, { shape: "reap", tone: "left" }), " no report since the last change"]),
  h("span", { class: "key lit is-differs" }, "differs from the majority"),
  h("span", { class: "key lit is-one-way" }, "one-way link"),
  left > 0 ? ` ${count(left, "member")} without disagreements ${left === 1 ? "is" : "are"} hidden.` : null,
]);

export const saveViews = () => h(Export, {
  table: "views",
  columns: ["observer", "subject", "holds", "lit", "saidAt"],
  rows: () => compared.value.observers.filter(({ speaks }) => speaks).flatMap(({ member, word }) => compared.value.subjects
    .filter((subject) => subject.name !== member.name)
    .map((subject) => ({ observer: member.name, subject: subject.name, ...compared.value.at(member, subject), saidAt: isoOf(word?.at) }))),
});

export const ViewOfViews = {
  setup() {
    polled(ask, REFRESH_MILLIS, { into: told });
    return () => Loaded(told.value, "the views", () => {
      const { observers, subjects, pairs, at, left } = compared.value;
      return h("div", { class: "views" }, [
        h("p", { class: "verdict", role: "status" }, verdict(compared.value)),
        pairs.length ? Findings(pairs) : null,
        members.value.size > 1 && observers.length && subjects.length ? h("div", { class: "scroll", tabindex: 0, role: "region", "aria-label": "Membership views" }, h("table", { class: "matrix opinions" }, [
          h("caption", { class: "unseen" }, "Each row shows one peer's view of the members in the columns."),
          h("thead", h("tr", [h("td", { class: "corner" }, "observer / member"),
            subjects.map((subject) => h("th", { scope: "col", key: subject.name }, h(Name, { name: subject.name })))])),
          h("tbody", observers.map((observer) => Row(observer, subjects, at))),
        ])) : null,
        observers.some(({ word }) => word) ? Legend(left) : null,
        !observers.length && left ? h("p", { class: "scale" }, `Above ${DRAWN_AT_MOST} members, only disagreements are shown. Search for members to see their rows.`) : null,
      ]);
    });
  },
};
