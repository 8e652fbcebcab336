// Draws data that a view requests itself, so that a pending or failed request never looks like a current result.
import { h } from "./lib/vue.js";
import { dataState } from "./freshness.js";
import { Notice } from "./parts.js";
import { timeOfDay } from "./time.js";

/**
 * Draws the data, or says why there is none. Outdated data gets a notice, which dims what follows it, unless the page's banner
 * already says the same.
 *
 * @template T
 * @param {import("./polling.js").Polled<T>} latest
 * @param {string} what such as "the services"
 * @param {(data: T) => Vue.Child} draw
 * @returns {Vue.Child}
 */
export function Loaded({ data, at, problem }, what, draw) {
  if (data == null) {
    return h("p", { class: "empty" }, problem ? `Cannot load ${what}. ${problem}` : "Loading…");
  }
  return [problem && dataState.value !== "stale" ? Notice("old", `Cannot update ${what}`, problem, ` Showing data from ${timeOfDay(at)}.`) : null, draw(data)];
}
