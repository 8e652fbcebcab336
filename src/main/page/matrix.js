// @ts-nocheck
// Round trips of every pair, by their deviation from the mean; a table that reads as one.
import { h, nextTick, ref } from "./lib/vue.js";
import { members, self } from "./cluster.js";
import { Export } from "./exports.js";
import { filtered, rows, rttOf } from "./filter.js";
import { byGroup, groupKey, groupOf } from "./groups.js";
import { LANGUAGE } from "./language.js";
import { MemberLink } from "./links.js";
import { Loaded } from "./loaded.js";
import { meanRtt, rtts, rttText, watchRtts } from "./rtts.js";
import { Name } from "./names.js";
import { fold, zonesOf } from "./zones.js";

const LEVELS = [[0.5, "far-less"], [0.85, "less"], [1.2, "even"], [2, "more"], [Infinity, "far-more"]];
const WORDS = { "far-less": "far below the mean", less: "below the mean", even: "near the mean", more: "above the mean", "far-more": "more than twice the mean" };

/** What this peer has measured itself is truer than what coordinates expect. */
function measured(a, b) {
  const other = a.self ? b : b.self ? a : null;
  return other && rttOf(other);
}

/** Without coordinates there is no mean, and nothing to deviate from. */
const levelOf = (millis, mean) => mean > 0 ? LEVELS.find(([upTo]) => millis <= upTo * mean)[1] : "even";

/** One member, or a folded zone. */
const nameOf = (line) => line.zone == null ? line.member.name : `all of ${zoneText(line.zone)}`;

const zoneText = (zone) => zone || `no ${groupKey.value}`;

/** What is known of every pair between two lines: the round trip, and whether it was measured here. */
function pairs(a, b) {
  return a.all.flatMap((from) => b.all.filter((to) => to.member !== from.member).map((to) => {
    const own = measured(from.member, to.member);
    return { millis: own ?? rtts.value.rttMillis[from.at]?.[to.at], own: own != null };
  })).filter(({ millis }) => millis != null);
}

function Cell(a, b, mean, focus) {
  const key = nameOf(b);
  if (a.member && a === b) {
    return h("td", { key, class: "same" }, "");
  }
  const known = pairs(a, b);
  const title = `${nameOf(a)} to ${nameOf(b)}: `;
  if (!known.length) {
    return h("td", { key, class: "dead", title: `${title}unknown`, ...focus }, "–");
  }
  const millis = known.reduce((sum, pair) => sum + pair.millis, 0) / known.length;
  const single = a.member && b.member;
  const own = single && known[0].own;
  const level = levelOf(millis, mean);
  const from = single ? own ? "measured by this peer" : "estimated from coordinates" : `mean of ${known.length.toLocaleString(LANGUAGE)} pairs`;
  return h("td", {
    key,
    class: [`is-${level}`, { own, many: !single }],
    title: `${title}${millis.toFixed(2)} ms, ${mean > 0 ? `${WORDS[level]}, ` : ""}${from}`,
    ...focus,
  }, rttText(millis));
}

/** A member of the list that is gone meanwhile has no line. */
const order = () => rtts.value.names.map((name, at) => ({ at, member: members.value.get(name) }))
  .filter(({ member }) => member)
  .sort((a, b) => byGroup(a.member, b.member));

/** Rows are for those who are searched for, each by itself; the columns stay, or one member would have nobody to be compared with. */
function searched(zones) {
  const wanted = new Set(rows.value.map(({ name }) => name));
  return zones.map((zone) => ({
    ...zone,
    rows: !filtered.value ? zone.lines : zone.folded ? zone.all.filter(({ member }) => wanted.has(member.name)).map((place) => ({ ...place, all: [place] }))
      : zone.lines.filter(({ member }) => wanted.has(member.name)),
  })).filter((zone) => zone.rows.length);
}

/** The button stands elsewhere afterwards: who pressed it stays on it. */
function turn(event, group, folded) {
  const table = event.currentTarget.closest("table");
  fold([group], folded);
  nextTick(() => [...table.querySelectorAll(".fold")].find((button) => button.dataset.zone === group)?.focus());
}

const Fold = ({ group, all, folded }) => h("button", {
  type: "button",
  class: "plain fold",
  "aria-expanded": String(!folded),
  "data-zone": group,
  onClick: (event) => turn(event, group, !folded),
}, [h("span", { class: "arrow", "aria-hidden": "true" }, folded ? "▸" : "▾"), h("bdi", zoneText(group)), h("span", { class: "group" }, all.length.toLocaleString(LANGUAGE))]);

/** One zone: the line to fold it by, then its members; folded, only the line, with its means. */
function Zone(zone, first, lines, mean, focus) {
  const { group, foldable, folded } = zone;
  const cellsOf = (line, row) => lines.map((other, column) => Cell(line, other, mean, focus(first + row, column)));
  return h("tbody", { key: group, "aria-label": zoneText(group) }, [
    foldable && !folded ? h("tr", { class: "zone-line", key: "" }, h("th", { scope: "rowgroup", colspan: lines.length + 1 }, Fold(zone))) : null,
    zone.rows.map((line, i) => h("tr", { key: nameOf(line) }, [
      h("th", { scope: "row" }, line.zone == null ? h(MemberLink, { name: line.member.name }) : Fold(zone)),
      cellsOf(line, i),
    ])),
  ]);
}

/** Each pair once: both ways are the same. */
function saved() {
  const ordered = order();
  const wanted = new Set(rows.value.map(({ name }) => name));
  return ordered.flatMap((row, i) => ordered.slice(0, i).map((column) => {
    const own = measured(row.member, column.member);
    const millis = own ?? rtts.value.rttMillis[row.at]?.[column.at];
    return { a: column.member.name, b: row.member.name, rttMillis: millis, from: own != null ? "measured" : millis != null ? "coordinates" : "unknown" };
  })).filter(({ a, b }) => wanted.has(a) || wanted.has(b));
}

const Legend = (mean) => h("p", { class: "scale" }, [
  mean > 0 ? `Mean ${rttText(mean)} ms. ` : "No member has network coordinates yet. Only this peer's measurements are shown. ",
  mean === 0 ? null : LEVELS.map(([, level]) => h("span", { class: `key is-${level}`, key: level }, WORDS[level])),
  self.value ? h("span", { class: "key own" }, "measured by this peer") : null,
  rtts.value.total > rtts.value.names.length ? ` Showing a sample of ${rtts.value.names.length} of ${rtts.value.total.toLocaleString(LANGUAGE)} live members.` : null,
]);

export const SaveRoundTrips = () => h(Export, { table: "round-trips", columns: ["a", "b", "rttMillis", "from"], rows: saved });

const FoldAll = (zones) => zones.length < 2 ? null : h("span", { class: "folds" }, [["Collapse all", true], ["Expand all", false]].map(([label, folded]) => h("button", {
  type: "button",
  class: "plain",
  key: label,
  disabled: zones.every((zone) => zone.folded === folded),
  onClick: () => fold(zones.map(({ group }) => group), folded),
}, label)));

const STEPS = { ArrowUp: [-1, 0], ArrowDown: [1, 0], ArrowLeft: [0, -1], ArrowRight: [0, 1] };

/** One cell is in the order of the keyboard, the arrows lead to the others; what is pointed at is told below. */
function pointing() {
  const at = ref([0, 1]);
  const pointed = ref("");
  const point = (event) => { pointed.value = event.target.closest("td[title]")?.title ?? ""; };
  const step = (event) => {
    const by = STEPS[event.key];
    if (!by || event.target.tagName !== "TD") {
      return;
    }
    event.preventDefault();
    let [row, column] = at.value;
    let next;
    do {
      [row, column] = [row + by[0], column + by[1]];
      next = event.currentTarget.querySelector(`td[data-at="${row},${column}"]`);
    } while (!next && row >= 0 && column >= 0 && Math.max(row, column) < rtts.value.names.length);
    next?.focus();
  };
  const focus = (row, column) => ({
    tabindex: (at.value[0] === row && at.value[1] === column) || (filtered.value && !row && !column) ? 0 : -1,
    "data-at": `${row},${column}`,
    onFocus: () => { at.value = [row, column]; },
  });
  return { pointed, focus, all: { onMouseover: point, onFocusin: point, onMouseleave: () => { pointed.value = document.activeElement?.closest(".matrix td[title]")?.title ?? ""; }, onKeydown: step } };
}

export const Matrix = {
  setup() {
    const latest = watchRtts();
    const { pointed, focus, all } = pointing();
    return () => Loaded(latest.value, "the round-trip times", () => {
      const ordered = order();
      if (ordered.length < 2) {
        return h("p", { class: "empty" }, "Round-trip times require at least two live members.");
      }
      const mean = meanRtt();
      const zones = zonesOf(ordered);
      const lines = zones.flatMap((zone) => zone.lines);
      const shown = searched(zones);
      if (!shown.length) {
        return h("p", { class: "empty" }, "No matching member is included in the latency matrix.");
      }
      const before = (i) => shown.slice(0, i).reduce((sum, zone) => sum + zone.rows.length, 0);
      return h("div", [
        h("div", { class: "scroll", tabindex: 0, role: "region", "aria-label": "Round-trip times" }, h("table", { class: "matrix", ...all }, [
          h("caption", { class: "unseen" }, `Round-trip times between members in milliseconds, grouped by ${groupKey.value}. Collapsed groups show averages.`),
          h("thead", h("tr", [h("td", { class: "corner" }, "ms"),
            lines.map((line) => h("th", { scope: "col", key: nameOf(line), class: { many: line.zone != null } }, line.zone == null ? h(Name, { name: line.member.name }) : h("bdi", { class: "id" }, zoneText(line.zone))))])),
          shown.map((zone, i) => Zone(zone, before(i), lines, mean, focus)),
        ])),
        h("p", { class: "scale pointed" }, [pointed.value || "Hover over a cell for details, or use the arrow keys.", h("span", { class: "gap" }), FoldAll(zones)]),
        Legend(mean),
      ]);
    });
  },
};
