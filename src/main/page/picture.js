// The members by zone, with their state and what they run: Raft roles, singletons and shares of keys.
import { h } from "./lib/vue.js";
import { members, STATES } from "./cluster.js";
import { count, number, percent, Share } from "./figures.js";
import { hrefOfPage, tagOf, turn } from "./filter.js";
import { collator, PLACES, tagKeys } from "./groups.js";
import { rowLink } from "./links.js";
import { Mark } from "./marks.js";
import { noMembers } from "./members.js";
import { visible } from "./names.js";
import { StateLabel } from "./parts.js";
import { peerNow } from "./time.js";

const NAMED_UP_TO = 18; // members; in a larger cluster, only those with a problem or a role have a row
const NAMED_PER_ZONE = 3;
const DOTS_UP_TO = 1500; // members
const ZONES = 12;
const SHARES = 2; // keyed services
const SINGLETONS = 3; // per member

/**
 * @typedef {object} Roles what one member does for the application
 * @property {"leader" | "voter"} [raft]
 * @property {{ name: string, state: string }[]} singletons
 * @property {Map<string, number>} shares by keyed service
 */

/** @param {Api.Member} member */
const troubled = ({ state }) => state === "failed" || state === "suspect";

/**
 * @param {Api.Services | null} services
 * @param {Raft | undefined} raft
 */
function rolesOf(services, raft) {
  /** @type {Map<string, Roles>} */
  const roles = new Map();
  const of = (/** @type {string} */ name) => {
    /** @type {Roles} */
    const found = roles.get(name) ?? { singletons: [], shares: new Map() };
    roles.set(name, found);
    return found;
  };
  // These figures can be older than the member list, and must not show work on a member that has failed since.
  const running = (/** @type {string} */ name) => members.value.get(name)?.state !== "failed";
  for (const { name } of raft?.replicas.filter(({ voter }) => voter) ?? []) {
    of(name).raft = name === raft?.leader && running(name) ? "leader" : "voter";
  }
  for (const { name, instances } of services?.singletons.items ?? []) {
    instances.items.filter(({ member }) => running(member)).forEach(({ member, state }) => of(member).singletons.push({ name, state }));
  }
  // A truncated list of servers would give wrong sums for the zones.
  for (const service of services?.keyed.items.filter(({ members: { total, items } }) => total && total === items.length).slice(0, SHARES) ?? []) {
    service.members.items.filter(({ name }) => running(name)).forEach(({ name, share }) => of(name).shares.set(service.name, share));
  }
  return roles;
}

/** @type {(kind: string, text: string, title?: string) => Vue.Node} */
const Role = (kind, text, title) => h("span", { class: ["role", `is-${kind}`], title }, [kind === "singleton" ? h("span", { class: "kind" }, "singleton ") : null, h("bdi", text)]);

/** @param {{ name: string, state?: string }[]} singletons */
const SingletonRoles = (singletons) => [
  singletons.slice(0, SINGLETONS).map(({ name, state }) => Role("singleton", visible(name) + (state && state !== "running" ? ` (${state})` : ""), `Singleton verticle ${visible(name)}`)),
  singletons.length > SINGLETONS ? Role("more", `+${count(singletons.length - SINGLETONS, "singleton")}`) : null,
];

/** @param {Map<string, number>} shares */
const Shares = (shares) => [...shares].map(([service, share]) => h("div", { class: "share", key: service, title: `Share of the keys of ${visible(service)}` },
  [h("bdi", visible(service)), " ", Share(share), h("span", percent(Math.round(100 * share) / 100 || share))]));

/**
 * @param {Api.Member} member
 * @param {Roles | undefined} roles
 * @param {boolean} withShares
 */
function Row({ name, state, self, away }, roles, withShares) {
  return h("li", { key: name, class: ["host", `tone-${state}`], "data-member": name, "data-state": state }, [
    h("div", { class: "host-head" }, [
      h(Mark, { shape: state }),
      h("span", { class: "name" }, rowLink(name)),
      h("span", { class: state === "alive" ? "unseen" : "host-state" }, state),
      self ? h("span", { class: "footnote" }, "this peer") : null,
      away && away > peerNow() ? Role("away", "maintenance") : null,
      roles?.raft ? Role(roles.raft, roles.raft === "leader" ? "Raft leader" : "voter") : null,
      SingletonRoles(roles?.singletons ?? []),
    ]),
    withShares && roles ? Shares(roles.shares) : null,
  ]);
}

/** @param {Api.Member[]} list */
const countsOf = (list) => STATES.map((state) => ({ state, n: list.filter((member) => member.state === state).length }))
  .filter(({ n }) => n).map(({ state, n }) => `${number(n)} ${state}`).join(", ");

/**
 * A zone of a large cluster: a dot for each member, the zone's share of the keys, and rows for a few members.
 *
 * @param {Api.Member[]} list
 * @param {Map<string, Roles>} roles
 */
function Summary(list, roles) {
  /** @type {Map<string, number>} */
  const shares = new Map();
  list.forEach(({ name }) => roles.get(name)?.shares.forEach((share, service) => shares.set(service, (shares.get(service) ?? 0) + share)));
  const special = (/** @type {Api.Member} */ { name }) => Boolean(roles.get(name)?.raft || roles.get(name)?.singletons.length);
  const rank = (/** @type {Api.Member} */ member) => roles.get(member.name)?.raft ? 0 : special(member) ? 1 : 2;
  const notable = list.filter((member) => special(member) || troubled(member)).sort((a, b) => rank(a) - rank(b));
  const named = notable.filter((member, i) => i < NAMED_PER_ZONE || !rank(member));
  return [
    members.value.size > DOTS_UP_TO ? null : h("div", { class: "member-dots", "aria-hidden": "true" },
      list.map(({ name, state }) => h("span", { key: name, title: `${visible(name)} · ${state}` }, state === "alive" ? undefined : h(Mark, { shape: state })))),
    Shares(shares),
    named.length ? h("ul", named.map((member) => Row(member, roles.get(member.name), false))) : null,
    notable.length > named.length ? h("p", { class: "footnote" }, `and ${number(notable.length - named.length)} more`) : null,
  ];
}

/** Members that have left are omitted, because they accumulate with every deployment. */
function zonesOf() {
  const tag = PLACES.find((key) => tagKeys.value.includes(key));
  const shown = [...members.value.values()].filter(({ state, self }) => state !== "left" || self).sort((a, b) => collator.compare(a.name, b.name));
  /** @type {Map<string, Api.Member[]>} */
  const byZone = new Map();
  for (const member of shown) {
    const zone = (tag && tagOf(member, tag)) ?? "";
    byZone.get(zone)?.push(member) ?? byZone.set(zone, [member]);
  }
  const zones = [...byZone].map(([zone, list]) => ({ zone, list, bad: list.some(troubled) })).sort((a, b) => Number(!a.zone) - Number(!b.zone) || collator.compare(a.zone, b.zone));
  return { tag, size: shown.length, zones: zones.length > ZONES ? zones.sort((a, b) => Number(b.bad) - Number(a.bad)) : zones };
}

/** @type {(page: string, text: string) => Vue.Node} */
export const MoreLink = (page, text) => h("a", { class: "more-link", href: hrefOfPage(page), onClick: (/** @type {MouseEvent} */ event) => turn(event, page, { text: "", states: [] }) }, text);

/**
 * A singleton without an instance is in no member's row, and would otherwise vanish from the picture.
 *
 * @param {Api.Services | null} services
 */
function NotRunning(services) {
  const names = services?.singletons.items.filter(({ instances }) => !instances.total).map(({ name }) => name) ?? [];
  return names.length ? h("p", { class: "not-running" }, [
    StateLabel("Not running", "failed"),
    SingletonRoles(names.map((name) => ({ name }))),
    MoreLink("services", "Details"),
  ]) : null;
}

/** @param {{ services: Api.Services | null, raft: Raft | undefined }} props */
export function Picture({ services, raft }) {
  const { tag, size, zones } = zonesOf();
  const roles = rolesOf(services, raft);
  const dense = size > NAMED_UP_TO;
  return h("section", { class: ["panel", "picture", { dense }], "aria-label": "Members" }, [
    h("div", { class: "toolbar" }, [
      h("h2", "Members"),
      h("span", { class: "found" }, countsOf([...members.value.values()])),
      h("span", { class: "gap" }),
      zones.length > ZONES ? MoreLink("map", count(zones.length - ZONES, "more group")) : null,
      MoreLink("members", "All members"),
    ]),
    !members.value.size ? h("p", { class: "empty" }, noMembers()) : h("div", { class: "places" }, zones.slice(0, ZONES).map(({ zone, list, bad }) =>
      h("div", { key: zone, class: ["zone", { troubled: bad }] }, [
        tag ? h("h3", [h("bdi", zone ? visible(zone) : `no ${tag}`), dense ? h("span", { class: "found" }, countsOf(list)) : null]) : null,
        dense ? Summary(list, roles) : h("ul", list.map((member) => Row(member, roles.get(member.name), true))),
      ]))),
    NotRunning(services),
  ]);
}
Picture.props = ["services", "raft"];
