// The key figures of the Raft group and its data, on the Cluster page and on the overview.
import { h, onMounted, shallowRef } from "./lib/vue.js";
import { get, whileLookedAt } from "./feed.js";
import { LANGUAGE } from "./language.js";
import { MemberLink } from "./links.js";
import { clock, exact, shortTime } from "./time.js";

const NEARLY_FULL = 0.9;
const REFRESH_MILLIS = 3000;
const REFRESH_WITHOUT_NODES_MILLIS = 30_000;
const ON_OVERVIEW = ["leader", "tolerance", "size"];

export const number = (value) => value.toLocaleString(LANGUAGE);
export const count = (value, noun) => `${number(value)} ${noun}${value === 1 ? "" : "s"}`;

export function size(bytes) {
  const power = Math.min(3, Math.floor(Math.log2(Math.max(1, bytes)) / 10));
  return `${(bytes / 1024 ** power).toLocaleString(LANGUAGE, { maximumFractionDigits: 1 })} ${["B", "KiB", "MiB", "GiB"][power]}`;
}

export const percent = (share) => share > 0 && share < 0.001 ? "<0.1%" : share.toLocaleString(LANGUAGE, { style: "percent", maximumFractionDigits: 1 });
const Share = (share) => h("span", { class: "usage", "aria-hidden": "true" }, h("span", { style: { width: `${Math.min(100, 100 * share)}%` } }));

const Figure = (key, label, value, detail, tone) => h("div", { class: ["figure", `is-${key}`, tone && `tone-${tone}`], key }, [
  h("dt", label),
  h("dd", [h("span", { class: "value" }, [value]), h("span", { class: "detail" }, detail)]),
]);

/** The count covers the whole life of the data, so it is shown only with the time of the last refusal. */
const Refused = ({ refusedWrites, refusedAt }) => refusedWrites && refusedAt
  ? h("span", { title: exact(refusedAt) }, `, ${count(refusedWrites, "write")} refused, last at ${shortTime(refusedAt)}`) : "";

/** All figures, or those with the given keys. */
export function Figures({ raft, data }, keys) {
  const voters = raft.replicas.filter(({ voter }) => voter);
  const responding = voters.filter(({ state }) => state !== "unreachable" && state !== "unresponsive").length;
  const lost = raft.state === "lost" ? "failed" : "";
  const used = data && data.bytes / data.maxBytes;
  return h("dl", { class: "figures" }, [
    Figure("leader", "Raft leader", raft.leader ? h(MemberLink, { name: raft.leader }) : "None",
      `Term ${number(raft.term)}${raft.leaderSince ? `, since ${shortTime(raft.leaderSince)}` : ""}`, lost || (raft.leader ? "" : "suspect")),
    Figure("voters", "Voters responding", `${responding} of ${voters.length}`, `Quorum: ${raft.quorum}`, lost || (responding < voters.length ? "suspect" : "")),
    Figure("tolerance", "Failure tolerance", number(raft.failuresTolerated),
      lost ? "Quorum lost" : raft.failuresTolerated ? `${count(raft.failuresTolerated, "more voter")} can fail` : "No voter can fail", lost || (raft.failuresTolerated ? "" : "suspect")),
    raft.durable == null ? null : Figure("durability", "Durability", raft.durable ? "On disk" : "In memory",
      raft.durable ? "Survives a restart of all nodes" : "Lost if all nodes stop"),
    data ? Figure("size", data.stale ? "Map data (stale)" : "Map data", size(data.bytes),
      [`${percent(used)} of ${size(data.maxBytes)}`, Refused(data), Share(used)], used >= NEARLY_FULL ? "suspect" : "") : null,
  ].filter((figure) => figure && (!keys || keys.includes(figure.key))));
}

/** For the overview. Empty without a Raft group, and while its status cannot be loaded. */
export const RaftSummary = {
  setup() {
    const status = shallowRef(null);
    let askAt = 0;

    async function load() {
      if (clock.past == null && performance.now() >= askAt) {
        askAt = Infinity;
        status.value = await get("cluster").catch(() => null);
        askAt = status.value?.nodes.total === 0 && !status.value.sharedData ? performance.now() + REFRESH_WITHOUT_NODES_MILLIS : 0;
      }
    }

    onMounted(load);
    whileLookedAt(load, REFRESH_MILLIS);
    return () => clock.past == null && status.value?.sharedData?.raft
      ? h("section", { class: "raft-summary", "aria-label": "Maps, locks and counters" }, Figures(status.value.sharedData, ON_OVERVIEW)) : null;
  },
};
