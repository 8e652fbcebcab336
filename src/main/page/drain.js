// What happens to the keyed services of this peer when it enters maintenance or leaves.
import { h, onMounted, shallowRef } from "./lib/vue.js";
import { number } from "./figures.js";
import { visible } from "./names.js";
import { get } from "./requests.js";

/** @param {{ total: number, items: string[] }} names */
const listed = ({ total, items }) => h("strong", items.map((name) => visible(name)).join(", ") + (total > items.length ? ` and ${number(total - items.length)} more` : ""));

/** @param {NonNullable<Api.Services["drain"]>} drain */
const Effects = ({ moving, unserved }) => [
  moving.total ? h("p", ["It gives up its keys. These keyed services move to other members: ", listed(moving), "."]) : null,
  unserved.total ? h("p", { class: "notice is-lost", role: "alert" },
    ["It is the last server of ", listed(unserved), ". All requests will fail until it returns or another server starts."]) : null,
];

/** `singletons` is what the action does to them, and is shown if the cluster has any. */
export const DrainEffects = {
  props: ["singletons"],
  /** @param {{ singletons: string }} props */
  setup(props) {
    const services = shallowRef(/** @type {Api.Services | null} */ (null));
    const problem = shallowRef("");
    onMounted(() => get("services").then((list) => { services.value = list; }, (failure) => { problem.value = failure.message; }));
    return () => {
      if (!services.value) {
        return h("p", { role: "status" }, problem.value ? `Cannot determine which keyed services move. ${problem.value}` : "Checking its services…");
      }
      return [...services.value.drain ? Effects(services.value.drain) : [], services.value.singletons.total ? h("p", props.singletons) : null];
    };
  },
};
