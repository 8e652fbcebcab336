// @ts-nocheck
// Any table of the page as a file: the rows that are shown, made here and asked of nobody.
import { h } from "./lib/vue.js";
import { self } from "./cluster.js";
import { Menu } from "./menu.js";
import { peerNow } from "./time.js";

/** Where a spreadsheet may begin a cell with a formula. In some locales, it splits at semicolons or tabs, and then misses the quotes. */
const FORMULA = /^(?=\s*[=+\-@\t\r])|(?<=[;\t\r\n])(?=[ "]*[=+\-@])/g;

/** One field of a CSV file (RFC 4180). Other members write names, tags and values, so an apostrophe goes before each formula. */
export function csvField(value) {
  if (value == null) {
    return "";
  }
  const text = typeof value === "object" ? JSON.stringify(value) : String(value);
  const safe = typeof value === "number" || JSON.isRawJSON(value) ? text : text.replace(FORMULA, "'");
  return /[",;\t\r\n]/.test(safe) ? `"${safe.replaceAll('"', '""')}"` : safe;
}

/**
 * Returns a column for each of the names that users have chosen. A name that one of the `fixed` columns has gets the prefix.
 * @type {(names: string[], fixed: string[], prefix: string) => string[]}
 */
export function columnsFor(names, fixed, prefix) {
  const unused = (column) => names.includes(column) ? unused(prefix + column) : column;
  return names.map((name) => fixed.includes(name) ? unused(prefix + name) : name);
}

/** `rows` are objects with one value for each column; the mark in front tells Excel that it is UTF-8. */
export function csv(columns, rows) {
  const lines = [columns, ...rows.map((row) => columns.map((column) => row[column]))];
  return `\uFEFF${lines.map((line) => line.map(csvField).join(",")).join("\r\n")}\r\n`;
}

/** Nothing that any file system minds: `members-api-1-2026-11-29T18-04-11Z.csv`. */
function fileName(table, ending) {
  const time = new Date(peerNow()).toISOString().replace(/\.\d+/, "").replaceAll(":", "-");
  return [table, self.value?.name, time].filter(Boolean).join("-").replace(/[^\w.-]+/g, "_") + `.${ending}`;
}

export function save(name, type, text) {
  const link = document.createElement("a");
  link.href = URL.createObjectURL(new Blob([text], { type }));
  link.download = name;
  link.click();
  setTimeout(() => URL.revokeObjectURL(link.href), 10_000);
}

const KINDS = [
  { label: "CSV", save: (table, columns, rows) => save(fileName(table, "csv"), "text/csv;charset=utf-8", csv(columns, rows)) },
  { label: "JSON", save: (table, columns, rows) => save(fileName(table, "json"), "application/json", `${JSON.stringify(rows, null, 2)}\n`) },
];

/**
 * A small menu beside a heading. `table` names the file, `columns` are the keys in their order,
 * `rows()` gives what is shown at the moment of the click.
 */
export const Export = ({ table, columns, rows }) => h(Menu, { kind: "export", title: `Export the displayed rows` }, {
  label: () => ["Export", h("span", { class: "unseen" }, ` ${table.replaceAll("-", " ")}`)],
  default: (close) => KINDS.map((kind) => h("button", {
    type: "button",
    class: "item",
    key: kind.label,
    "aria-label": `Save ${table} as ${kind.label}`,
    onClick: () => {
      close();
      kind.save(table, typeof columns === "function" ? columns() : columns, rows(kind.label));
    },
  }, kind.label)),
});
Export.props = ["table", "columns", "rows"];
