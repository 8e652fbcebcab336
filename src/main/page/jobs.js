// The scheduled jobs on the Services page, with their last and next run.
import { h } from "./lib/vue.js";
import { number } from "./figures.js";
import { Names } from "./links.js";
import { visible } from "./names.js";
import { nameCell, Part, StateLabel } from "./parts.js";
import { prose } from "./prose.js";
import { Dash, exact, longTime, span } from "./time.js";

/** @typedef {NonNullable<Api.Services["jobs"]>} JobList */
/** @typedef {JobList["items"][number]} Job */

/** @type {Record<string, string>} */
const PROBLEMS = { "job-schedule": "Not scheduled", "job-overdue": "Overdue", "job-failed": "Failed" };

/** @param {number} at */
const Time = (at) => h("time", { title: exact(at) }, longTime(at));

/** @param {Job} job */
function State({ member, runs, reports = [] }) {
  const problem = Object.keys(PROBLEMS).find((code) => reports.some((report) => report.code === code));
  return problem ? StateLabel(PROBLEMS[problem], "suspect")
    : member == null ? StateLabel("No member", "failed") : StateLabel(runs?.current ? "Running" : "Waiting", "alive");
}

/** @param {number} millis */
const duration = (millis) => millis < 1000 ? `${Math.max(0, millis)} ms` : span(millis);

/** @param {Job} job */
function LastRun({ runs: { current, last } = {} }) {
  return !current && !last ? h(Dash) : [
    current ? h("p", [Time(current.start), " Started on ", h(Names, { names: [current.member] })]) : null,
    last ? h("p", { class: { "last-error": last.error != null } }, [
      Time(last.start), ` ${last.error == null ? "Succeeded" : "Failed"} after ${duration(last.end - last.start)} on `, h(Names, { names: [last.member] }),
      last.error == null ? null : [": ", h("bdi", prose(visible(last.error)))],
    ]) : null,
  ];
}

/** @param {JobList} jobs */
export const Jobs = (jobs) => h("div", { class: "cluster-parts is-wide" }, Part("jobs is-stacked", "Scheduled jobs", jobs, [
  ["Name", nameCell],
  ["Status", State],
  ["Member", ({ member }) => member == null ? h(Dash) : h(Names, { names: [member] })],
  ["Last run", LastRun],
  ["Next run", ({ runs }) => !runs ? h(Dash) : runs.next == null ? "None" : Time(runs.next)],
  ["Candidates", ({ candidates }) => number(candidates), true],
]));
