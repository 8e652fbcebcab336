// The group as everyone tells of it: what each member shares, one column for each key.
import { computed, h } from "./lib/vue.js";
import { cluster, total } from "./cluster.js";
import { drift, settingsOf } from "./drift.js";
import { columnsFor, Export } from "./exports.js";
import { count } from "./figures.js";
import { rows } from "./filter.js";
import { LANGUAGE } from "./language.js";
import { MemberLink } from "./links.js";
import { Loaded } from "./loaded.js";
import { KEY } from "./opinions.js";
import { polled, unpolled } from "./polling.js";
import { get } from "./requests.js";
import { isInternal, written } from "./shared.js";
import { differing, signals } from "./signals.js";
import { Dash, exact, timeOfDay } from "./time.js";
import { versionOf } from "./versions.js";

const REFRESH_MILLIS = 2000;
const CHARACTERS_PER_MILLISECOND = 100; // a long response is requested less often
const LONGEST_PAUSE_MILLIS = 60_000;
const KEYS = 8; // columns
const DRAWN = 200; // members
const LIVING = ["alive", "suspect", "leaving"]; // others tell nothing any more

/** @type {Vue.Ref<import("./polling.js").Polled<{ entries: Api.State[], pauseMillis: number }>>} */
const told = unpolled();

async function ask() {
  const { entries } = /** @type {Api.StateListAnswer} */ (await get("state"));
  return { entries: entries.filter(({ deleted }) => !deleted), pauseMillis: Math.min(LONGEST_PAUSE_MILLIS, JSON.stringify(entries).length / CHARACTERS_PER_MILLISECOND) };
}

/** By member and key; and the keys of applications, those that most members share first. */
const shared = computed(() => {
  const of = new Map();
  const counts = new Map();
  for (const entry of told.value.data?.entries ?? []) {
    of.has(entry.peer) || of.set(entry.peer, new Map());
    of.get(entry.peer).set(entry.key, entry);
    isInternal(entry.key) || counts.set(entry.key, (counts.get(entry.key) ?? 0) + 1);
  }
  const keys = [...counts.keys()].sort((a, b) => counts.get(b) - counts.get(a) || (a < b ? -1 : 1));
  return { of, keys: keys.slice(0, KEYS), rest: keys.length - KEYS };
});

/** Simulated members, and those of other programs, have no version that we know. */
const versioned = computed(() => rows.value.some(versionOf));

/** @param {Api.State | undefined} entry */
const Value = (entry) => !entry ? h(Dash) : h("code", { title: entry.since ? `Updated ${exact(entry.since)}` : null }, typeof entry.value === "string" ? entry.value : JSON.stringify(entry.value));

/**
 * How many it sees alive, as it says itself; who agrees with this peer may have said so before the last change.
 *
 * @param {Api.Member} member
 * @param {Api.State | undefined} entry
 */
function Sees(member, entry) {
  const same = member.self || (entry && signals.agreement && !differing.value.has(member.name));
  const alive = same ? cluster.counts.alive : /** @type {{ alive?: number } | undefined} */ (entry?.value)?.alive;
  return alive == null ? h(Dash) : [`${Number(alive).toLocaleString(LANGUAGE)} of ${total.value.toLocaleString(LANGUAGE)}`, differing.value.has(member.name) ? h("span", { class: "badge" }, "differs") : null];
}

/** @param {Api.Member} member */
function Settings(member) {
  if (!drift.value) {
    return h(Dash);
  }
  const other = drift.value.differing?.find((each) => each.member === member.name);
  return other ? h("span", { class: "other", title: settingsOf(other) }, other.settings.map(({ name }) => name).join(", ") || "version differs") : "same";
}

/** @param {Api.Member} member */
function Row(member) {
  const entries = shared.value.of.get(member.name);
  return h("tr", { key: member.name, "data-member": member.name }, [
    h("th", { scope: "row" }, h(MemberLink, { name: member.name })),
    h("td", Sees(member, entries?.get(KEY))),
    versioned.value ? h("td", versionOf(member) || h(Dash)) : null,
    h("td", Settings(member)),
    shared.value.keys.map((key) => h("td", { key }, Value(entries?.get(key)))),
  ]);
}

const SAVED = ["member", "version"];
const keyColumns = () => columnsFor(shared.value.keys, SAVED, "state.");

export const SaveShared = () => h(Export, {
  table: "shared-state",
  columns: () => [...SAVED, ...keyColumns()],
  rows: () => rows.value.map((member) => ({
    member: member.name, version: versionOf(member), ...Object.fromEntries(keyColumns().map((column, i) => [column, shared.value.of.get(member.name)?.get(shared.value.keys[i])?.value])),
  })),
});

export const Everyone = {
  setup() {
    polled(ask, REFRESH_MILLIS, { into: told, input: () => String(written.value), pause: ({ pauseMillis }) => pauseMillis });
    return () => Loaded(told.value, "the shared state", ({ pauseMillis }) => {
      const { keys, rest } = shared.value;
      const living = rows.value.filter(({ state }) => LIVING.includes(state));
      return [
        pauseMillis > REFRESH_MILLIS ? h("p", { class: "found" }, `Showing data from ${timeOfDay(told.value.at)}. This much state is read every ${Math.ceil(pauseMillis / 1000)} seconds.`) : null,
        h("div", { class: "scroll", tabindex: 0, role: "region", "aria-label": "Shared state by member" }, h("table", { class: "plain-table everyone" }, [
          h("thead", h("tr", ["Member", "Alive members", ...versioned.value ? ["Version"] : [], "Configuration", ...keys].map((label) => h("th", { scope: "col", key: label }, h("bdi", label))))),
          h("tbody", living.slice(0, DRAWN).map(Row)),
        ])),
        h("p", { class: "scale" }, [
          "Shared state is what each member publishes about itself. Maps, locks and counters are under Shared data. ",
          keys.length ? "" : "No application keys yet. Set one with gossip state set or GossipClient. ",
          rest > 0 ? `The member pages list ${count(rest, "more key")}. ` : "",
          living.length > DRAWN ? `Use the search to find the ${count(living.length - DRAWN, "other member")}.` : "",
        ]),
      ];
    });
  },
};
