// @ts-nocheck
// The live table of members, and the same members as dense tiles.
import { computed, h, onMounted, onUnmounted, ref } from "./lib/vue.js";
import { Chunk, chunksOf } from "./chunks.js";
import { members, self } from "./cluster.js";
import { Counts } from "./counts.js";
import { Everyone, SaveShared } from "./everyone.js";
import { Export } from "./exports.js";
import { addressOf, clearFilter, COLUMNS, filter, filtered, rows, rttOf, sortBy, tagColumn, tagOf, tagTexts } from "./filter.js";
import { emptyText } from "./freshness.js";
import { commonTags, tagKeys } from "./groups.js";
import { LANGUAGE } from "./language.js";
import { About, rowLink } from "./links.js";
import { NotKept } from "./machine.js";
import { Mark } from "./marks.js";
import { Menu } from "./menu.js";
import { visible } from "./names.js";
import { differing } from "./signals.js";
import { Ago, clock, Dash, exact, isoOf, peerNow } from "./time.js";
import { versionOf, watchVersions } from "./versions.js";

const TILES_AT_MOST = 2000;
const TAG_COLUMNS = 3;
const CHOSEN = ["incarnation", "version"]; // columns that are there on request
const COUNTED = "tags"; // the column of all that have none of their own

const chunks = computed((before) => chunksOf(rows.value, before));

const mixed = computed(() => new Set([...members.value.values()].map(versionOf).filter(Boolean)).size > 1);

const wanted = (key) => filter.columns.includes(key) || filter.sort === key || (key === "version" && mixed.value);

/** What most members have comes by itself, the rest on request; `place` says what a narrow window drops first. */
const columns = computed((before) => {
  const tags = [...new Set([...filter.columns, filter.sort].filter((key) => key.startsWith("tag:")).map((key) => key.slice(4)).concat(commonTags.value.slice(0, TAG_COLUMNS)))];
  const other = tagKeys.value.some((key) => !tags.includes(key)) || filter.sort === COUNTED;
  const list = [
    ...COLUMNS.filter(({ key }) => key !== COUNTED && (!CHOSEN.includes(key) || wanted(key))),
    ...tags.map((tag, i) => ({ ...tagColumn(tag), place: i })),
    ...other ? [{ ...COLUMNS.find(({ key }) => key === COUNTED), label: "Other", place: TAG_COLUMNS }] : [],
  ];
  return before?.map(({ key }) => key).join() === list.map(({ key }) => key).join() ? before : list;
});

const away = (member) => member.away ? member.away > peerNow() : false;

const State = (member) => h("span", { class: `state tone-${member.state}` }, [h(Mark, { shape: member.state }), member.state]);

const Badge = (text, title) => [" ", h("span", { class: "badge", title }, text)];

const NameCell = (member) => [
  h("span", { class: "name" }, rowLink(member.name)),
  member.self ? Badge("this peer") : null,
  member.dialect && self.value?.dialect !== member.dialect ? Badge(member.dialect, "Uses a different dialect from this peer") : null,
  away(member) ? Badge("maintenance", `Until ${exact(member.away)}`) : null,
  differing.value.has(member.name) ? Badge("differs", "Its membership view differs from this peer's") : null,
  h("code", { class: "address" }, addressOf(member)),
];

const TagCell = (tag) => (member) => tagOf(member, tag) == null ? h(Dash)
  : [h("span", { class: "key" }, `${tag}=`), h("bdi", { title: `${tag}=${member.tags[tag]}` }, visible(member.tags[tag]) || "(empty)")];

/** Those without a column: how many, and on hover which. */
function Others(member) {
  const shown = columns.value.map(({ tag }) => tag);
  const texts = tagTexts({ tags: Object.fromEntries(Object.entries(member.tags ?? {}).filter(([key]) => !shown.includes(key))) });
  return texts.length ? h("span", { class: "others", title: texts.join("\n") }, [`+${texts.length}`, h("span", { class: "unseen" }, ` ${texts.join(" ")}`)]) : "";
}

/** As exact as it was measured: a peer may know whole milliseconds only. */
function rttText(member) {
  const rttMillis = rttOf(member);
  if (rttMillis == null) {
    return h(Dash);
  }
  if (rttMillis === 0) {
    return "<1";
  }
  return Number.isInteger(rttMillis) ? String(rttMillis) : rttMillis.toFixed(rttMillis < 10 ? 2 : 1);
}

const CELLS = {
  state: State,
  name: NameCell,
  address: (member) => h("code", addressOf(member)),
  since: (member) => h(Ago, { at: member.since }),
  incarnation: (member) => String(member.incarnation),
  version: (member) => versionOf(member) || h(Dash),
  rtt: rttText,
  tags: Others,
};

const classOf = ({ key, tag, number, place }) => [tag ? "is-tag" : `is-${key}`, place == null ? null : `drop-${place}`, { number }];

function Heading(column) {
  const active = filter.sort === column.key;
  const sorted = active ? (filter.descending ? "descending" : "ascending") : "none";
  return h("th", { scope: "col", key: column.key, class: classOf(column), "aria-sort": sorted }, [
    h("button", { type: "button", class: "sort", title: column.title, onClick: () => sortBy(column.key) }, [
      h("bdi", column.label),
      h("span", { class: "arrow", "aria-hidden": "true" }, active ? (filter.descending ? "↓" : "↑") : ""),
    ]),
  ]);
}

const Row = (shown) => (member) => h("tr", { key: member.name, class: `row tone-${member.state}`, "data-member": member.name, "data-state": member.state },
  shown.map((column) => h(column.key === "name" ? "th" : "td", {
    key: column.key,
    scope: column.key === "name" ? "row" : null,
    class: classOf(column),
    "data-label": column.label,
  }, (column.tag ? TagCell(column.tag) : CELLS[column.key])(member))));

const row = computed(() => Row(columns.value));

const Table = () => h("div", { class: "scroll table-box" }, [
  h("table", { class: "members", "aria-rowcount": rows.value.length + 1 }, [
    h("thead", h("tr", columns.value.map(Heading))),
    chunks.value.map((list, i) => h(Chunk, { key: i, list, of: rows.value.length, first: i === 0, row: row.value })),
  ]),
]);

const Tiles = () => h("ul", { class: "tiles" }, rows.value.slice(0, TILES_AT_MOST).map((member) => h("li", {
  key: member.name,
  class: `tile tone-${member.state}`,
  "data-member": member.name,
  "data-state": member.state,
  title: [member.name, member.state, addressOf(member), member.dialect].filter(Boolean).join(" · "),
}, [h(Mark, { shape: member.state }), h("span", { class: "name" }, rowLink(member.name)), h("span", { class: "unseen" }, member.state)])));

const SAVED = ["state", "name", "host", "port", "since", "incarnation", "rttMillis", "dialect", "version", "away", "self"];

const rounded = (millis) => millis == null ? undefined : Number(millis.toFixed(3));

/** In a spreadsheet each tag has a column, to filter by; in JSON they stay together. */
const saved = (kind) => rows.value.map((member) => ({
  ...Object.fromEntries(SAVED.map((key) => [key, member[key]])),
  since: isoOf(member.since), away: isoOf(member.away), rttMillis: rounded(rttOf(member)), version: versionOf(member),
  ...kind === "CSV" ? Object.fromEntries(Object.entries(member.tags ?? {}).map(([key, value]) => [`tag.${key}`, value])) : { tags: member.tags },
}));

export const SaveMembers = () => h(Export, { table: "members", columns: () => [...SAVED, ...tagKeys.value.map((key) => `tag.${key}`)], rows: saved });

export const noMembers = () => members.value.size ? "No members match the filter." : emptyText("No members are known.", "No members were known at this moment.");

const Empty = () => h("p", { class: "empty" }, [
  noMembers(), members.value.size ? [" ", h("button", { type: "button", class: "plain", onClick: clearFilter }, "Show all")] : null,
]);

const toggled = (key) => filter.columns.includes(key) ? filter.columns.filter((other) => other !== key) : [...filter.columns, key];

const Columns = () => h(Menu, { kind: "columns", title: "Choose columns" }, {
  label: () => "Columns",
  default: () => [...CHOSEN.map((key) => COLUMNS.find((column) => column.key === key)), ...tagKeys.value.slice(0, 20).map(tagColumn)].map(({ key, label, tag }) => {
    const usual = tag && commonTags.value.slice(0, TAG_COLUMNS).includes(tag);
    return h("label", { class: "item", key }, [
      h("input", { type: "checkbox", checked: usual || wanted(key), disabled: usual, onChange: () => { filter.columns = toggled(key); } }), h("bdi", label)]);
  }),
});

export const Search = {
  props: { label: { default: "Search members" }, placeholder: { default: "Search name, address, tag" } },
  setup(props) {
    const search = ref(null);
    const slash = (event) => {
      const typing = /^(INPUT|TEXTAREA|SELECT)$/.test(event.target.tagName);
      if (event.key === "/" && !typing && !event.ctrlKey && !event.metaKey) {
        event.preventDefault();
        search.value?.focus();
      }
    };
    onMounted(() => addEventListener("keydown", slash));
    onUnmounted(() => removeEventListener("keydown", slash));
    return () => h("input", {
      ref: search,
      type: "search",
      class: "search",
      placeholder: props.placeholder,
      "aria-label": props.label,
      "aria-keyshortcuts": "/",
      value: filter.text,
      onInput: (event) => { filter.text = event.target.value; },
    });
  },
};

/** What all pages about members have in common: the heading, what is searched for, and what is special to the page. */
export const Toolbar = (title, ...more) => h("div", { class: "toolbar" }, [
  h("h2", title),
  About(),
  h("span", { class: "found", role: "status" }, filtered.value ? `${rows.value.length.toLocaleString(LANGUAGE)} of ${members.value.size.toLocaleString(LANGUAGE)}` : ""),
  filtered.value ? h("button", { type: "button", class: "plain", onClick: clearFilter }, "Show all") : null,
  h("span", { class: "gap" }),
  h(Search),
  ...more,
]);

const view = (name, label) => h("button", {
  type: "button", key: name, class: "choice", "aria-pressed": String(filter.view === name), onClick: () => { filter.view = name; },
}, label);

/** Beyond so many, tiles help nobody. */
function More() {
  const hidden = rows.value.length - TILES_AT_MOST;
  return filter.view === "tiles" && hidden > 0
    ? h("button", { type: "button", class: "plain more", onClick: () => { filter.view = "table"; } }, `${hidden.toLocaleString(LANGUAGE)} more in the table view`)
    : null;
}

const List = () => h("section", { class: "panel members-part", "aria-label": "Members" }, [
  Toolbar("Members", h("div", { class: "choices", role: "group", "aria-label": "View" }, [view("table", "Table"), view("tiles", "Tiles"), view("shared", "Shared state")]),
    filter.view === "table" ? h(Columns) : null, filter.view === "shared" ? SaveShared() : SaveMembers()),
  Counts(),
  !rows.value.length ? Empty() : filter.view === "tiles" ? [Tiles(), More()]
    : filter.view === "shared" ? (clock.past == null ? h(Everyone) : h(NotKept, { what: "shared state" })) : Table(),
]);

export const Members = {
  setup() {
    watchVersions();
    return List;
  },
};
