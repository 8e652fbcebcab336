// Number formats, and the key figures of the Raft group and its data.
import { h } from "./lib/vue.js";
import { LANGUAGE } from "./language.js";
import { MemberLink } from "./links.js";
import { exact, shortTime } from "./time.js";

const NEARLY_FULL = 0.9;

/** @param {number | bigint} value */
export const number = (value) => value.toLocaleString(LANGUAGE);
/** @type {(value: number, noun: string) => string} */
export const count = (value, noun) => `${number(value)} ${noun}${value === 1 ? "" : "s"}`;

/** @param {number} bytes */
export function size(bytes) {
  const power = Math.min(3, Math.floor(Math.log2(Math.max(1, bytes)) / 10));
  return `${(bytes / 1024 ** power).toLocaleString(LANGUAGE, { maximumFractionDigits: 1 })} ${["B", "KiB", "MiB", "GiB"][power]}`;
}

/** @param {number} share */
export const percent = (share) => share > 0 && share < 0.001 ? "<0.1%" : share.toLocaleString(LANGUAGE, { style: "percent", maximumFractionDigits: 1 });

/** @param {number} share */
export const Share = (share) => h("span", { class: "usage", "aria-hidden": "true" }, h("span", { style: { width: `${Math.min(100, 100 * share)}%` } }));

/** @type {(key: string, label: string, value: Vue.Child, detail: Vue.Child, tone?: string) => Vue.Node} */
export const Figure = (key, label, value, detail, tone) => h("div", { class: ["figure", `is-${key}`, tone && `tone-${tone}`], key }, [
  h("dt", label),
  h("dd", [h("span", { class: "value" }, [value]), h("span", { class: "detail" }, [detail])]),
]);

/**
 * The count covers the whole life of the data, so it is shown only with the time of the last refusal.
 *
 * @param {RaftData} data
 */
const Refused = ({ refusedWrites, refusedAt }) => refusedWrites && refusedAt
  ? h("span", { title: exact(refusedAt) }, `, ${count(refusedWrites, "write")} refused, last at ${shortTime(refusedAt)}`) : "";

/** @param {Api.Cluster} status */
export const raftCondition = ({ sharedData }) => sharedData?.raft ? `${sharedData.raft.state} ${sharedData.raft.failuresTolerated}` : "";

/**
 * All figures, or those with the given keys.
 *
 * @param {Raft} raft
 * @param {RaftData | undefined} data
 * @param {string[]} [keys]
 */
export function Figures(raft, data, keys) {
  const voters = raft.replicas.filter(({ voter }) => voter);
  const responding = voters.filter(({ state }) => state !== "unreachable" && state !== "unresponsive").length;
  const lost = raft.state === "lost" ? "failed" : "";
  const used = data ? data.bytes / data.maxBytes : 0;
  return h("dl", { class: "figures" }, [
    Figure("leader", "Raft leader", raft.leader ? h(MemberLink, { name: raft.leader }) : "None",
      `Term ${number(raft.term)}${raft.leaderSince ? `, since ${shortTime(raft.leaderSince)}` : ""}`, lost || (raft.leader ? "" : "suspect")),
    Figure("voters", "Voters responding", `${responding} of ${voters.length}`, `Quorum: ${raft.quorum}`, lost || (responding < voters.length ? "suspect" : "")),
    Figure("tolerance", "Failure tolerance", number(raft.failuresTolerated),
      lost ? "Quorum lost" : raft.failuresTolerated ? `${count(raft.failuresTolerated, "more voter")} can fail` : "No voter can fail", lost || (raft.failuresTolerated ? "" : "suspect")),
    raft.durable == null ? null : Figure("durability", "Durability", raft.durable ? "On disk" : "In memory",
      raft.durable ? "Survives a restart of all nodes" : "Lost if all nodes stop"),
    data ? Figure("size", data.stale ? "Data size (stale)" : "Data size", size(data.bytes),
      [`${percent(used)} of ${size(data.maxBytes)}`, Refused(data), Share(used)], used >= NEARLY_FULL ? "suspect" : "") : null,
  ].filter((figure) => figure && (!keys || keys.includes(String(figure.key)))));
}
