// The overview: whether the application works, and where it runs. It shows only the features that are in use.
import { h } from "./lib/vue.js";
import { polledServices } from "./activity.js";
import { Figures, raftCondition } from "./figures.js";
import { Health } from "./health.js";
import { Loaded } from "./loaded.js";
import { MoreLink, Picture } from "./picture.js";
import { polled } from "./polling.js";
import { RecentEvents } from "./recent.js";
import { get } from "./requests.js";
import { Coverage, Traffic } from "./traffic.js";

const CLUSTER_MILLIS = 3000;
const WITHOUT_NODES_MILLIS = 30_000;
const SERVICES = 5;
const RAFT_FIGURES = ["leader", "tolerance", "size"];

/** @param {Api.Services} services */
const Services = (services) => [
  Traffic({ ...services.keyed, items: services.keyed.items.slice(0, SERVICES) }, { heading: "h2", note: [h("span", { class: "gap" }), MoreLink("services", "All services")] }),
  Coverage(services),
];

export const Overview = {
  setup() {
    const services = polledServices();
    const status = polled(/** @returns {Promise<Api.Cluster>} */ () => get("cluster"), CLUSTER_MILLIS,
      { condition: raftCondition, pause: ({ nodes, sharedData }) => nodes.total || sharedData ? 0 : WITHOUT_NODES_MILLIS });
    return () => {
      const { data, problem } = services.value;
      const sharedData = status.value.problem ? undefined : status.value.data?.sharedData;
      const raft = sharedData?.raft;
      return h("div", { class: "overview" }, [
        h(Health),
        h("div", { class: "application" }, [
          h(Picture, { services: problem ? null : data, raft }),
          data?.keyed.total ? h("div", { class: "cluster-parts is-wide" }, [Loaded(services.value, "the services", Services)]) : null,
          raft ? h("section", { class: "raft-summary", "aria-label": "Shared data" }, Figures(raft, sharedData.data, RAFT_FIGURES)) : null,
        ]),
        h(RecentEvents),
      ]);
    };
  },
};
