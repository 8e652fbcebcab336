// The Services page: where singleton verticles run, and how keyed services are distributed.
import { h, onMounted, shallowRef, watch } from "./lib/vue.js";
import { get, whileLookedAt } from "./feed.js";
import { count, number, percent } from "./figures.js";
import { About, MemberLink, Names } from "./links.js";
import { NotKept } from "./machine.js";
import { nameCell, Notice, Part, StateLabel } from "./parts.js";
import { clock, Dash, timeOfDay } from "./time.js";

const REFRESH_MILLIS = 2000;

/** The label of each state, and the member state whose mark and colour it uses. */
const STATES = {
  running: ["Running", "alive"],
  starting: ["Starting", "leaving"],
  stopping: ["Stopping", "leaving"],
  serving: ["Serving", "alive"],
  joining: ["Joining", "leaving"],
  draining: ["Draining", "leaving"],
};

const State = ({ state }) => StateLabel(...STATES[state] ?? [state, "left"]);
const Members = (names) => names.length ? h(Names, { names }) : h(Dash);

function SingletonState({ instances }) {
  return instances.total === 1 ? State(instances.items[0])
    : instances.total ? StateLabel(count(instances.total, "instance"), "suspect") : StateLabel("Not running", "failed");
}

function Guarantee({ instances: { items } }) {
  return !items.length ? h(Dash) : items.every(({ exclusive }) => exclusive) ? "Yes" : "No";
}

const Singletons = (singletons) => h("div", { class: "cluster-parts is-wide" }, Part("singletons", "Singleton verticles", singletons, [
  ["Name", nameCell],
  ["Status", SingletonState],
  ["Member", ({ instances }) => Members(instances.items.map(({ member }) => member))],
  ["Exclusive", Guarantee],
  ["Failed on", ({ failed }) => Members(failed.items)],
  ["Candidates", ({ candidates }) => number(candidates), true],
]));

const Service = ({ name, exclusive, activeKeys, members }) => Part(`keyed of-${name}`, `Keyed service ${name}`, members, [
  ["Member", (member) => h(MemberLink, { name: member.name })],
  ["Status", State],
  ["Share", ({ share }) => percent(share), true],
  ["Active keys", (member) => number(member.activeKeys), true],
], "", false, h("span", { class: "data-id" }, `${exclusive ? "Exclusive, " : ""}${count(activeKeys, "active key")}`));

function Listing({ keyed, singletons }) {
  if (!keyed.total && !singletons.total) {
    return h("p", { class: "empty" }, ["No reachable member runs a ", h("a", { href: "docs/keyed.html" }, "keyed service"), " or a ",
      h("a", { href: "docs/singletons.html" }, "singleton verticle"), "."]);
  }
  return [
    singletons.total ? Singletons(singletons) : null,
    keyed.items.length < keyed.total ? Notice("info", "Too many services to show", `These are the first ${number(keyed.items.length)} of ${number(keyed.total)}.`) : null,
    h("div", { class: "cluster-parts" }, keyed.items.map(Service)),
  ];
}

export const ServicesPage = {
  setup() {
    const latest = shallowRef({ services: null, at: 0, problem: "" });
    let loading = false;

    async function load() {
      if (loading || clock.past != null) {
        return;
      }
      loading = true;
      try {
        latest.value = { services: await get("services"), at: Date.now() + clock.offset, problem: "" };
      } catch (failure) {
        latest.value = { ...latest.value, problem: failure.message };
      }
      loading = false;
    }

    onMounted(load);
    watch(() => clock.past == null, load);
    whileLookedAt(load, REFRESH_MILLIS);
    return () => {
      const { services, at, problem } = latest.value;
      return h("section", { class: "panel cluster-page", "aria-label": "Services" }, [
        h("div", { class: "toolbar" }, [h("h2", "Services"), h(About)]),
        clock.past != null ? h(NotKept, { what: "keyed services or singleton verticles" }) : [
          problem ? Notice("stale", "Cannot load the services", problem, services ? ` The figures below are from ${timeOfDay(at)}.` : "") : null,
          services ? Listing(services) : problem ? null : h("p", { class: "empty" }, "Loading…"),
        ],
      ]);
    };
  },
};
