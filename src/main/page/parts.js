// The notices and titled tables of the Cluster and Services pages.
import { h } from "./lib/vue.js";
import { number } from "./figures.js";
import { Mark } from "./marks.js";
import { visible } from "./names.js";

export const Notice = (kind, title, ...content) => h("p", { class: ["notice", `is-${kind}`], role: "status", key: title }, [h("strong", `${title}. `), ...content]);

/** A titled table of `{ total, matching, items }`. Each column is `[heading, cell, isNumber]`; the first one names the row. */
export function Part(key, title, { total, matching = total, items }, columns, empty, stale, note) {
  const shown = items.length < matching ? `first ${number(items.length)} of ${number(matching)}` : number(matching);
  const cells = (item) => columns.map(([heading, cell, isNumber], i) => h(i ? "td" : "th", { scope: i ? null : "row", "data-label": heading, class: { number: isNumber } }, [cell(item)]));
  return h("div", { class: ["panel", `is-${key}`], key }, [
    h("div", { class: "toolbar" }, [
      h("h3", title),
      h("span", { class: "found" }, matching < total ? `${shown} matching, ${number(total)} in total` : shown),
      stale ? h("span", { class: "badge stale" }, "stale") : null,
      note,
    ]),
    items.length ? h("div", { class: "scroll", tabindex: 0, role: "region", "aria-label": title }, h("table", { class: "plain-table" }, [
      h("thead", h("tr", columns.map(([heading, , isNumber]) => h("th", { scope: "col", class: { number: isNumber } }, heading)))),
      h("tbody", items.map((item) => h("tr", cells(item)))),
    ])) : h("p", { class: "empty" }, total ? "No name matches the filter." : empty),
  ]);
}

export const nameCell = ({ name }) => name ? h("bdi", visible(name)) : h("em", "(empty name)");

/** A label with the mark and colour of a member state. */
export const StateLabel = (label, tone) => h("span", { class: ["state", `tone-${tone}`] }, [h(Mark, { shape: tone }), label]);
