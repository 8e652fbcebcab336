// The Shared data page: the Raft group, the shared data, and the addresses of a clustered event bus.
import { h, ref } from "./lib/vue.js";
import { members } from "./cluster.js";
import { count, Figures, number, percent, raftCondition, size } from "./figures.js";
import { findings, withCommands } from "./health.js";
import { About, MemberLink, Names } from "./links.js";
import { Loaded } from "./loaded.js";
import { NotKept } from "./machine.js";
import { visible } from "./names.js";
import { nameCell, Notice, Part, StateLabel } from "./parts.js";
import { polled } from "./polling.js";
import { get } from "./requests.js";
import { signals } from "./signals.js";
import { Ago, clock, Dash, exact, shortTime } from "./time.js";
import { quorumLoss } from "./voting.js";

const REFRESH_MILLIS = 2000;
const MAX_FILTER_LENGTH = 200;

/**
 * The label of each replica state, and the member state whose mark and colour it uses.
 *
 * @type {Record<string, [string, string]>}
 */
const REPLICA_STATES = {
  online: ["Online", "alive"],
  "catching-up": ["Catching up", "leaving"],
  leaving: ["Leaving", "leaving"],
  unresponsive: ["Not responding", "suspect"],
  unreachable: ["Unreachable", "failed"],
};

/** @param {string} name */
const Member = (name) => h(MemberLink, { name });
/** @param {string} text */
const Code = (text) => h("code", text);
/** @type {(replicas: Replica[], state: string) => string[]} */
const namesIn = (replicas, state) => replicas.filter((replica) => replica.state === state).map(({ name }) => name);

/**
 * The advice is the server's, because only it knows which remedy can work.
 *
 * @param {string} code
 */
const Advice = (code) => withCommands(findings.value.find((finding) => finding.code === code)?.advice ?? "");

function QuorumLost() {
  const missing = quorumLoss()?.missing ?? [];
  return Notice("lost", "Quorum lost", "Maps, locks and counters are unavailable until a majority of the voters acknowledges writes. ",
    missing.length ? ["Unreachable: ", h(Names, { names: missing }), ". "] : "", Advice("quorum"));
}

/** @param {NonNullable<Api.Stats["dataConflict"]>} conflict */
const DataConflict = ({ data }) => [
  Notice("lost", "Data conflict", "Nodes use different maps, locks and counters. Each set is intact. ", Advice("data-conflict")),
  h("div", { class: "cluster-parts is-wide" }, Part("sets", "Conflicting data", { total: data.length, items: data }, [
    ["Data ID", ({ id }) => Code(id)],
    ["Nodes", ({ nodes }) => h(Names, { names: nodes })],
    ["Durability", ({ durable }) => durable ? "On disk" : "In memory"],
    ["Status", ({ serving }) => serving ? "Serving" : "No quorum"],
    ["Entries and counters", (set) => set.size < 0 ? h(Dash) : number(set.size), true],
    ["Size", (set) => set.size < 0 ? h(Dash) : size(set.bytes), true],
    ["Last write", ({ lastWriteAt }) => lastWriteAt ? h("span", { title: exact(lastWriteAt) }, shortTime(lastWriteAt)) : h(Dash), true],
  ])),
];

/**
 * @param {Raft} raft
 * @param {RaftData | undefined} data
 */
function RaftNotices(raft, data) {
  const leaving = namesIn(raft.replicas, "leaving");
  return [
    raft.state === "lost" ? QuorumLost() : null,
    raft.state === "electing" ? Notice("electing", "No Raft leader", "Calls to maps, locks and counters wait until the voters have elected a leader.") : null,
    leaving.length && raft.state !== "lost" ? Notice("info", "Handover in progress", h(Names, { names: leaving }),
      ` ${leaving.length === 1 ? "is" : "are"} shutting down. Wait for the handover to finish before stopping other nodes.`) : null,
    !data ? Notice("stale", "No figures available", "No reachable node reported its copy of the maps, locks and counters.")
      : data.stale ? Notice("stale", "Figures may be out of date", "They come from the copy on ", Member(data.source),
        raft.leader ? ", because the leader did not respond." : " and may not include the latest writes.") : null,
  ];
}

/**
 * Explains why there is no Raft group to show.
 *
 * @param {SharedData | undefined} sharedData
 */
function BackendNotice(sharedData) {
  const loss = quorumLoss();
  switch (sharedData?.backend) {
    case "raft":
      return Notice("info", "Shared data is not in use", "The Raft group is created when a node first uses a cluster-wide map, lock or counter.");
    case "postgresql":
      return Notice("info", "Shared data is stored in PostgreSQL", "There is no Raft group, and availability depends on the database. To inspect the data, query the tables ",
        Code("gossip_map"), ", ", Code("gossip_counter"), " and ", Code("gossip_lock"), ".");
    case "custom":
      return Notice("info", "Shared data uses a custom backend", "The application's ", Code("Agreement"), " stores the maps, locks and counters. They are not listed here.");
    case "none":
      return Notice("info", "Shared data is not available", Member(sharedData.reportedBy), " has no backend for maps, locks and counters. Add the dependency ",
        Code("io.microraft:microraft"), " or set an ", Code("Agreement"), ".");
    default:
      return [
        loss ? QuorumLost() : null,
        Notice("stale", "Shared data status unknown", "The nodes did not respond."),
      ];
  }
}

/**
 * A member that has restarted without its data is reachable, but its replica is gone.
 *
 * @param {Replica} replica
 */
const ReplicaState = ({ name, state }) => state === "unreachable" && members.value.get(name)?.state === "alive"
  ? StateLabel("Replica missing", "failed") : StateLabel(...REPLICA_STATES[state] ?? [state, "left"]);

/** @param {Replica} replica */
const zoneOf = ({ name }) => members.value.get(name)?.tags?.zone ?? "";

/** @type {import("./parts.js").Column<Replica>} */
const ZONE = ["Zone", (replica) => zoneOf(replica) ? h("bdi", visible(zoneOf(replica))) : h(Dash)];

/** @param {Raft} raft */
const Replicas = ({ replicas, leader, dataId }) => Part("replicas is-stacked", "Raft group", { total: replicas.length, items: replicas }, [
  ["Node", ({ name }) => Member(name)],
  ...replicas.some(zoneOf) ? [ZONE] : [],
  ["Role", ({ name, voter, state }) => name === leader && state !== "unreachable" ? "Leader" : voter ? "Voter" : "Learner"],
  ["Status", ReplicaState],
  ["Lag (entries)", ({ lag }) => lag == null ? h(Dash) : number(lag), true],
], { note: dataId ? h("span", { class: "data-id" }, ["Data ID ", Code(String(dataId))]) : null });

/** @param {RaftData} data */
const Data = ({ maps, counters, locks, maxBytes, stale }) => [
  Part("maps", "Maps", maps, [
    ["Name", (map) => map.label ?? nameCell(map)],
    ["Entries", ({ entries }) => number(entries), true],
    ["Size", ({ bytes }) => h("span", { title: count(bytes, "byte") }, size(bytes)), true],
    ["Of limit", ({ bytes }) => percent(bytes / maxBytes), true],
  ], { empty: "No map has entries.", stale }),
  Part("counters", "Counters", counters, [["Name", nameCell], ["Value", ({ value }) => number(BigInt(value)), true]], { empty: "No counter has been written.", stale }),
  Part("locks is-stacked", "Locks", locks, [
    ["Name", nameCell],
    ["Holder", ({ member }) => Member(member)],
    ["Held for", ({ since }) => h(Ago, { at: since }), true],
    ["Waiting", ({ waiting }) => number(waiting), true],
    ["Fencing token", ({ fence }) => String(fence), true],
  ], { empty: "No lock is held.", stale }),
];

/** @param {Api.Cluster["addresses"]["items"][number]} address */
const Consumers = ({ nodes, nodeCount }) => h("span", [
  nodes.map(({ name, consumers }, i) => [i ? ", " : "", Member(name), consumers > 1 ? `\u00a0(${number(consumers)})` : ""]),
  nodeCount > nodes.length ? ` and ${number(nodeCount - nodes.length)} more` : "",
]);

/** @param {Api.Cluster["addresses"]} addresses */
const Addresses = (addresses) => Part("addresses is-stacked", "Event bus addresses", addresses, [
  ["Address", nameCell],
  ["Nodes", Consumers],
  ["Consumers", ({ consumers }) => number(consumers), true],
], { empty: "No cluster-wide consumer is registered." });

/** @param {Api.Cluster["nodes"]} nodes */
const Nodes = (nodes) => Part("nodes", "Vert.x nodes", nodes, [
  ["Node", ({ name }) => Member(name)],
  ["Event bus", ({ host, port }) => Code(`${host.includes(":") ? `[${host}]` : host}:${port}`)],
  ["Addresses", ({ addresses }) => number(addresses), true],
], { empty: "No node is reachable." });

/** @param {Api.Cluster} status */
function Status({ nodes, addresses, sharedData }) {
  if (!nodes.total && !sharedData) {
    return h("p", { class: "empty" }, ["No reachable member has shared data or a clustered event bus. This page shows the ",
      h("a", { href: "docs/shared-data.html" }, "maps, locks and counters"), " of applications, and the event bus addresses of those that use the ",
      h("a", { href: "docs/clustering.html" }, "cluster manager"), "."]);
  }
  const { raft, data } = sharedData ?? {};
  // Members of Gossip.start share data, but no event bus.
  const clustered = nodes.total > 0;
  return [
    signals.dataConflict ? DataConflict(signals.dataConflict) : null,
    raft ? [RaftNotices(raft, data), Figures(raft, data)] : BackendNotice(sharedData),
    h("div", { class: "cluster-parts" }, [raft ? Replicas(raft) : null, clustered ? Nodes(nodes) : null, data ? Data(data) : null, clustered ? Addresses(addresses) : null]),
  ];
}

export const ClusterPage = {
  setup() {
    const text = ref("");
    const wanted = () => text.value.trim();
    const latest = polled(/** @returns {Promise<Api.Cluster>} */ () => get(`cluster?${new URLSearchParams({ filter: wanted() })}`), REFRESH_MILLIS,
      { input: wanted, condition: raftCondition });
    return () => {
      const status = latest.value.data;
      const live = clock.past == null;
      return h("section", { class: "panel cluster-page", "aria-label": "Shared data" }, [
        h("div", { class: "toolbar" }, [
          h("h2", "Shared data"),
          h(About),
          live && status?.nodes.total ? h("input", {
            type: "search", class: "search", placeholder: "Filter by name", "aria-label": "Filter maps, counters, locks and addresses by name",
            maxlength: MAX_FILTER_LENGTH, value: text.value,
            onInput: (/** @type {Event} */ event) => { text.value = /** @type {HTMLInputElement} */ (event.target).value; },
          }) : null,
        ]),
        live ? Loaded(latest.value, "the cluster status", Status) : h(NotKept, { what: "Raft status or shared data" }),
      ]);
    };
  },
};
