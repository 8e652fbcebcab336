// Notices, titled tables and state labels, for the pages about services and shared data.
import { h } from "./lib/vue.js";
import { number } from "./figures.js";
import { Mark } from "./marks.js";
import { visible } from "./names.js";

/**
 * The label of each state of a server or singleton, and the member state whose mark and color it uses.
 *
 * @type {Record<string, [string, string]>}
 */
const SERVICE_STATES = {
  running: ["Running", "alive"],
  starting: ["Starting", "leaving"],
  stopping: ["Stopping", "leaving"],
  claiming: ["Elected", "leaving"],
  standby: ["Standby", "left"],
  failed: ["Failed", "failed"],
  serving: ["Serving", "alive"],
  joining: ["Joining", "leaving"],
  draining: ["Draining", "leaving"],
};

/**
 * @template T
 * @typedef {[heading: string, cell: (item: T) => Vue.Child, isNumber?: boolean]} Column
 */

/** @type {(kind: string, title: string, ...content: Vue.Child[]) => Vue.Node} */
export const Notice = (kind, title, ...content) => h("p", { class: ["notice", `is-${kind}`], role: "status", key: title }, [h("strong", `${title}. `), ...content]);

/**
 * The first column names the row.
 *
 * @template T
 * @param {string} label
 * @param {T[]} items
 * @param {Column<NoInfer<T>>[]} columns
 */
export function Table(label, items, columns) {
  const cells = (/** @type {T} */ item) => columns.map(([heading, cell, isNumber], i) =>
    h(i ? "td" : "th", { scope: i ? null : "row", "data-label": heading, class: { number: isNumber } }, [cell(item)]));
  return h("div", { class: "scroll", tabindex: 0, role: "region", "aria-label": label }, h("table", { class: "plain-table" }, [
    h("thead", h("tr", columns.map(([heading, , isNumber]) => h("th", { scope: "col", class: { number: isNumber } }, heading)))),
    h("tbody", items.map((item) => h("tr", cells(item)))),
  ]));
}

/**
 * A table with a title and the number of its items.
 *
 * @template T
 * @param {string} key
 * @param {string} title
 * @param {{ total: number, matching?: number, items: T[] }} list
 * @param {Column<NoInfer<T>>[]} columns
 * @param {{ empty?: string, stale?: boolean, note?: Vue.Child, heading?: string, label?: string }} [options]
 */
export function Part(key, title, { total, matching = total, items }, columns, { empty, stale, note, heading = "h3", label = title } = {}) {
  const shown = items.length < matching ? `first ${number(items.length)} of ${number(matching)}` : number(matching);
  return h("div", { class: ["panel", `is-${key}`], key }, [
    h("div", { class: "toolbar" }, [
      h(heading, title),
      h("span", { class: "found" }, matching < total ? `${shown} matching, ${number(total)} in total` : shown),
      stale ? h("span", { class: "badge stale" }, "stale") : null,
      note,
    ]),
    items.length ? Table(label, items, columns) : h("p", { class: "empty" }, total ? "No name matches the filter." : empty),
  ]);
}

/**
 * A long name wraps after a dot rather than within a word.
 *
 * @param {{ name: string }} item
 */
export const nameCell = ({ name }) => name ? h("bdi", visible(name).split(".").flatMap((part, i) => i ? [".", h("wbr"), part] : [part])) : h("em", "(empty name)");

/**
 * A label with the mark and color of a member state.
 *
 * @type {(label: string, tone: string) => Vue.Node}
 */
export const StateLabel = (label, tone) => h("span", { class: ["state", `tone-${tone}`] }, [h(Mark, { shape: tone }), label]);

/** @param {string} state */
export const ServiceState = (state) => StateLabel(...SERVICE_STATES[state] ?? [state, "left"]);
