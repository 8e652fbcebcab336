// @ts-nocheck
// What is shown of the list, kept in the address of the page.
import { computed, reactive, watch } from "./lib/vue.js";
import { members, STATES } from "./cluster.js";
import { versionOf } from "./versions.js";

const SEVERITY = { failed: 0, suspect: 1, leaving: 2, alive: 3, left: 4 };
const TAG = "tag:"; // in front of a column that shows one tag
const names = new Intl.Collator(undefined, { numeric: true });

/** A member that has failed or left keeps its last measurement, which says nothing about the present. */
export const rttOf = (member) => member.state === "failed" || member.state === "left" ? undefined : member.rttMillis;

export const COLUMNS = [
  { key: "name", label: "Name", of: (member) => member.name },
  { key: "address", label: "Address", of: addressOf },
  { key: "state", label: "State", of: (member) => SEVERITY[member.state] },
  { key: "since", label: "Since", number: true, of: (member) => -member.since },
  { key: "rtt", label: "RTT (ms)", number: true, of: rttOf },
  { key: "version", label: "Version", of: (member) => versionOf(member) ?? "" },
  { key: "incarnation", label: "Incarnation", number: true, of: (member) => member.incarnation },
  { key: "tags", label: "Tags", of: (member) => tagTexts(member).join(" ") },
];

/** The value of a tag, or undefined. Plain indexing would find inherited properties such as `constructor`. */
export const tagOf = (member, key) => Object.hasOwn(member?.tags ?? {}, key) ? member.tags[key] : undefined;

/** A column for one tag. */
export const tagColumn = (tag) => ({ key: TAG + tag, tag, label: tag, of: (member) => tagOf(member, tag) });

export const columnOf = (key) => key?.startsWith(TAG) ? tagColumn(key.slice(TAG.length)) : COLUMNS.find((column) => column.key === key);

/** The tabs, each with its pages. A page's key is its name in the URL. */
export const TABS = [
  { label: "Overview", pages: [{ key: "", label: "Overview" }] },
  { label: "Members", pages: [{ key: "members", label: "List" }, { key: "map", label: "Topology" }, { key: "latency", label: "Latency" }, { key: "views", label: "Views" }] },
  { label: "Services", pages: [{ key: "services", label: "Services" }] },
  { label: "Shared data", pages: [{ key: "cluster", label: "Shared data" }] },
  { label: "History", pages: [{ key: "history", label: "Incidents" }, { key: "events", label: "Events" }] },
  { label: "Metrics", pages: [{ key: "charts", label: "Metrics" }] },
];

export const tabOf = (page) => TABS.find(({ pages }) => pages.some(({ key }) => key === page));

/** Pages that a link leads to, not the row of pages. */
const BESIDE = ["wall"];

const VIEWS = ["table", "tiles", "shared"];

function pageOf(query) {
  const page = query.get("page");
  return page && (tabOf(page) || BESIDE.includes(page)) ? page : "";
}

const momentOf = (text) => /^\d{1,15}$/.test(text ?? "") ? Number(text) : 0;

export const filter = reactive(read(new URLSearchParams(location.search)));

function read(query) {
  const column = columnOf(query.get("sort"));
  return {
    text: query.get("q") ?? "",
    states: (query.get("state") ?? "").split(",").filter((state) => STATES.includes(state)),
    sort: column?.key ?? "state",
    descending: query.get("dir") === "desc",
    view: VIEWS.includes(query.get("view")) ? query.get("view") : "table",
    by: query.get("by") ?? "",
    zones: listed(query.get("zones")),
    member: query.get("member") ?? "",
    at: momentOf(query.get("at")), // the moment of the past that is shown
    from: momentOf(query.get("from")), // the span of time that history and metrics show
    until: momentOf(query.get("until")),
    page: pageOf(query),
    service: query.get("service") ?? "",
    columns: listed(query.get("columns")),
  };
}

/** Texts that may hold commas themselves, with commas between. */
const joined = (texts) => texts.map(encodeURIComponent).join(",");

function listed(text) {
  try {
    return text ? text.split(",").map(decodeURIComponent) : [];
  } catch {
    return [];
  }
}

/** Another page, not another look at this one: the browser's way back leads here again. */
export function show(member) {
  if (member !== filter.member) {
    history.pushState(null, "", location.href);
    filter.member = member;
    scrollTo(0, 0);
  }
}

/** To another of the pages: a step of the browser's history, as each page is. */
export function turnTo(page, more = {}) {
  if (page !== filter.page || filter.member || filter.service !== (more.service ?? "")) {
    history.pushState(null, "", location.href);
  }
  Object.assign(filter, { page, member: "", service: "" }, more);
  scrollTo(0, 0);
}

/** Where a link to a page leads: to the moment that is shown. */
export function hrefOfPage(page) {
  const query = new URLSearchParams([...page ? [["page", page]] : [], ...filter.at ? [["at", filter.at]] : []]).toString();
  return query ? `?${query}` : location.pathname;
}

/** The same for a link, unless the browser is asked for a tab of its own. */
export function turn(event, page, more) {
  if (event.button === 0 && !event.ctrlKey && !event.metaKey && !event.shiftKey && !event.altKey) {
    event.preventDefault();
    turnTo(page, more);
  }
}

watch(filter, () => {
  const query = new URLSearchParams();
  const put = (key, value, usual) => value !== usual && query.set(key, value);
  put("q", filter.text, "");
  put("state", filter.states.join(","), "");
  put("sort", filter.sort, "state");
  put("dir", filter.descending ? "desc" : "", "");
  put("view", filter.view, "table");
  put("by", filter.by, "");
  put("zones", joined(filter.zones), "");
  put("columns", joined(filter.columns), "");
  put("member", filter.member, "");
  put("page", filter.page, "");
  put("service", filter.service, "");
  put("at", filter.at, 0);
  put("from", filter.from, 0);
  put("until", filter.until, 0);
  const text = query.toString().replaceAll("%2C", ",");
  history.replaceState(null, "", text ? `?${text}` : location.pathname);
});

addEventListener("popstate", () => Object.assign(filter, read(new URLSearchParams(location.search))));

export function addressOf(member) {
  const host = member.host ?? "";
  return `${host.includes(":") ? `[${host}]` : host}:${member.port}`;
}

export const tagTexts = (member) => Object.entries(member.tags ?? {}).map(([key, value]) => `${key}=${value}`).sort();

export function toggleState(state) {
  filter.states = filter.states.includes(state)
    ? filter.states.filter((other) => other !== state)
    : [...filter.states, state];
}

export function sortBy(key) {
  filter.descending = filter.sort === key && !filter.descending;
  filter.sort = key;
}

export function clearFilter() {
  filter.text = "";
  filter.states = [];
}

export const filtered = computed(() => filter.text.trim() !== "" || filter.states.length > 0);

const words = computed(() => filter.text.trim().toLowerCase().split(/\s+/).filter(Boolean));

/** Whether each word of the search occurs in the member, or in the further text. */
export function textMatches(member, further = "") {
  if (!words.value.length) {
    return true;
  }
  const text = [member.name, member.host ? addressOf(member) : "", ...tagTexts(member), further].join("\n").toLowerCase();
  return words.value.every((word) => text.includes(word));
}

let inOrder = [];
let ranks = new Map();

/** Where each name stands among all: found anew only when names come or go, since comparing texts takes long. */
function ranksOf(all) {
  if (ranks.size !== all.size || inOrder.some((name) => !all.has(name))) {
    const news = [...all.keys()].filter((name) => !ranks.has(name));
    inOrder = [...inOrder.filter((name) => all.has(name)), ...news].sort(names.compare);
    ranks = new Map(inOrder.map((name, i) => [name, i]));
  }
  return ranks;
}

export const rows = computed(() => {
  const column = columnOf(filter.sort);
  const sign = filter.descending ? -1 : 1;
  const rank = ranksOf(members.value);
  const valueOf = column.key === "name" ? (member) => rank.get(member.name) : column.of;
  // The member whose whole name is searched for comes first, unless the user has chosen an order.
  const wanted = filter.sort === "state" && !filter.descending ? filter.text.trim().toLowerCase() : "";
  return [...members.value.values()]
    .filter((member) => !filter.states.length || filter.states.includes(member.state))
    .filter((member) => textMatches(member))
    .map((member) => ({ member, value: valueOf(member), rank: rank.get(member.name), exact: member.name.toLowerCase() === wanted }))
    .sort((a, b) => b.exact - a.exact || (a.value == null) - (b.value == null) || sign * compare(a.value, b.value) || a.rank - b.rank) // unknown is last both ways
    .map((row) => row.member);
});

function compare(a, b) {
  if (typeof a === "string") {
    return names.compare(a, b);
  }
  return a === b ? 0 : a < b ? -1 : 1;
}
