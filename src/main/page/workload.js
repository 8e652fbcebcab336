// What one member runs: its keyed services, singletons, locks and event bus addresses.
import { defineComponent, h } from "./lib/vue.js";
import { number, percent } from "./figures.js";
import { Loaded } from "./loaded.js";
import { nameCell, Part, ServiceState } from "./parts.js";
import { polled } from "./polling.js";
import { getOfMember } from "./requests.js";
import { Ago } from "./time.js";
import { ServiceLink } from "./traffic.js";

const REFRESH_MILLIS = 3000;

/** @param {Api.MemberServices} workload */
const Parts = ({ keyed, singletons, locks, addresses }) => [
  keyed.total ? Part("served", "Keyed services", keyed, [
    ["Service", ServiceLink],
    ["Status", ({ state }) => ServiceState(state)],
    ["Share", ({ share }) => percent(share), true],
    ["Active keys", ({ activeKeys }) => number(activeKeys), true],
  ]) : null,
  singletons.total ? Part("singletons", "Singleton verticles", singletons, [["Name", nameCell], ["Status", ({ state }) => ServiceState(state)]]) : null,
  locks && (locks.total || !locks.complete) ? Part("locks is-stacked", "Locks", locks, [
    ["Name", nameCell],
    ["Held for", ({ since }) => h(Ago, { at: since }), true],
    ["Waiting", ({ waiting }) => number(waiting), true],
    ["Fencing token", ({ fence }) => String(fence), true],
  ], { empty: "None found.", note: locks.complete ? null : h("span", { class: "data-id" }, "Among the cluster's first 100 locks") }) : null,
  addresses?.total ? Part("addresses", "Event bus addresses", addresses, [
    ["Address", ({ address }) => nameCell({ name: address })],
    ["Consumers", ({ handlers }) => number(handlers), true],
  ]) : null,
];

/** Empty for a member that runs none of these. */
export const Workload = defineComponent({
  props: { name: { type: String, required: true } },
  setup(props) {
    const workload = polled(/** @returns {Promise<Api.MemberServices>} */ () => getOfMember(props.name, "services"), REFRESH_MILLIS);
    return () => workload.value.data || workload.value.problem
      ? h("div", { class: "cluster-parts workload" }, [Loaded(workload.value, "the services of this member", Parts)]) : null;
  },
});
