// Request rates, errors and latencies of keyed services, with their recent history.
import { h } from "./lib/vue.js";
import { numberText, pathOf } from "./drawing.js";
import { number } from "./figures.js";
import { turn } from "./filter.js";
import { Names } from "./links.js";
import { nameCell, Part, StateLabel } from "./parts.js";
import { Dash } from "./time.js";

const WIDTH = 120; // in units of the drawing, which is stretched
const HEIGHT = 24;

/** @param {number} perSecond */
export const rateText = (perSecond) => perSecond > 0 && perSecond < 0.1 ? "<0.1/s" : `${number(Number(perSecond.toFixed(perSecond < 10 ? 1 : 0)))}/s`;

/** @param {number} millis */
export const millisText = (millis) => millis < 0.01 ? "<0.01 ms" : millis < 1000 ? numberText(millis, "ms") : numberText(millis / 1000, "s");

/**
 * A small line from zero to the largest value. It only illustrates the figure next to it.
 *
 * @param {(number | null)[]} values oldest first
 * @param {string} [tone] the state whose color it has if any value is above zero
 */
export function Sparkline(values, tone) {
  const top = Math.max(0, ...values.map((value) => value ?? 0));
  const x = (/** @type {number} */ i) => i * WIDTH / Math.max(1, values.length - 1);
  const y = (/** @type {number} */ value) => HEIGHT - 1 - (top ? value / top : 0) * (HEIGHT - 2);
  const { path, dots } = pathOf(values.map((_, i) => i), values, x, y, 1);
  return h("svg", { class: ["spark", { flat: !top }, tone && `tone-${tone}`], viewBox: `0 0 ${WIDTH} ${HEIGHT}`, preserveAspectRatio: "none", "aria-hidden": "true" },
    h("path", { d: path + dots }));
}

/** @type {(text: string, values: (number | null)[], tone?: string) => Vue.Node} */
export const Trend = (text, values, tone) => h("span", { class: "trend" }, [Sparkline(values, tone), h("span", text)]);

/** @param {Keyed} service */
function Status({ reports, members }) {
  if (reports?.length) {
    return reports[0].critical ? StateLabel("Failing", "failed") : StateLabel("Degraded", "suspect");
  }
  return members.total ? StateLabel("Serving", "alive") : StateLabel("No server", "failed");
}

/** @param {{ name: string }} service */
export const ServiceLink = (service) => h("a", {
  class: "to-service",
  href: `?${new URLSearchParams({ page: "services", service: service.name })}`,
  onClick: (/** @type {MouseEvent} */ event) => turn(event, "services", { service: service.name }),
}, nameCell(service));

/**
 * One row for each service, as its callers see it.
 *
 * @param {Api.Services["keyed"]} keyed
 * @param {{ heading?: string, note?: Vue.Child }} [options]
 */
export const Traffic = (keyed, options) => Part("traffic is-stacked", "Keyed services", keyed, [
  ["Service", ServiceLink],
  ["Status", Status],
  ["Servers", ({ members }) => number(members.total), true],
  ["Requests", ({ calls }) => calls ? Trend(rateText(calls.rate), calls.history.rate) : h(Dash), true],
  ["Errors", ({ calls }) => calls ? Trend(rateText(calls.errorRate), calls.history.errorRate, "failed") : h(Dash), true],
  ["Mean latency", ({ calls }) => calls?.meanMillis == null ? h(Dash) : Trend(millisText(calls.meanMillis), calls.history.meanMillis), true],
], options);

/**
 * Says so if the figures do not cover every member.
 *
 * @param {Api.Services} services
 */
export function Coverage({ activity }) {
  return activity && activity.answered < activity.members ? h("p", { class: "footnote" }, [
    `The figures cover ${number(activity.answered)} of ${number(activity.members)} members.`,
    activity.silent.total ? [" No figures from ", h(Names, { names: activity.silent.items }), "."] : null,
  ]) : null;
}
