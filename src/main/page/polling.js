// Data that a view requests repeatedly, but only while the view is open and visible.
import { onBeforeUnmount, onMounted, shallowRef, watch } from "./lib/vue.js";
import { assess, whileLookedAt } from "./feed.js";
import { dataState, origin, SILENCE_MILLIS } from "./freshness.js";
import { clock } from "./time.js";

/**
 * @template T
 * @typedef {object} Polled
 * @property {T | null} data the latest response; kept when a later request fails
 * @property {number} at when it arrived, by the peer's clock
 * @property {string} problem why the latest request failed or is overdue; empty if it succeeded
 */

const NOTHING = { data: null, at: 0, problem: "" };

/**
 * A place for responses that other modules read too. It is empty while no component polls into it.
 *
 * @template T
 * @returns {Vue.Ref<Polled<T>>}
 */
export const unpolled = () => shallowRef(/** @type {Polled<T>} */ (NOTHING));

/**
 * Polls for the life of the calling component, one request at a time.
 *
 * @template T
 * @param {() => Promise<T>} request
 * @param {number} millis the interval
 * @param {object} [options]
 * @param {() => string} [options.input] what the request depends on; a change repeats it at once
 * @param {() => string} [options.subject] like `input`, but a change also discards the earlier responses
 * @param {(data: T) => number} [options.pause] how many milliseconds to skip after this response; evaluated at every interval
 * @param {(data: T) => string} [options.condition] the part of the response that health also reports. A change refreshes
 *   the headline, which has its own schedule and would contradict the figures below it.
 * @param {boolean} [options.past] whether the request also applies to a replay of the peer's history
 * @param {Vue.Ref<Polled<T>>} [options.into] from {@link unpolled}
 */
export function polled(request, millis, { input = () => "", subject = () => "", pause = () => 0, condition = () => "", past = false, into: latest = unpolled() } = {}) {
  /** The request whose response counts. */
  let pending = /** @type {Promise<T> | null} */ (null);
  let closed = false;
  let loadedAt = 0;

  const applies = () => origin.value === "peer" || (past && origin.value === "history");
  const paused = () => dataState.value === "paused";
  const due = () => !latest.value.data || performance.now() >= loadedAt + pause(latest.value.data);

  /** @param {T} data */
  function succeeded(data) {
    if (condition(data) !== (latest.value.data ? condition(latest.value.data) : "")) {
      assess();
    }
    latest.value = { data, at: Date.now() + clock.offset, problem: "" };
    loadedAt = performance.now();
  }

  /** @param {string} problem */
  function failed(problem) {
    latest.value = { ...latest.value, problem };
  }

  async function load() {
    if (pending || closed || document.hidden || !applies()) {
      return;
    }
    const asked = input();
    const mine = request();
    pending = mine;
    const overdue = setTimeout(() => mine === pending && failed("The server has not responded yet."), SILENCE_MILLIS);
    const [result] = await Promise.allSettled([mine]);
    clearTimeout(overdue);
    if (mine === pending) {
      pending = null;
      result.status === "fulfilled" ? succeeded(result.value) : failed(result.reason.message);
      asked === input() || load();
    }
  }

  function discard() {
    pending = null;
    latest.value = NOTHING;
  }

  onMounted(load);
  onBeforeUnmount(() => {
    closed = true;
    discard();
  });
  watch(subject, () => {
    discard();
    load();
  });
  watch(input, load);
  watch(paused, (is) => is || load());
  whileLookedAt(() => due() && load(), millis, paused);
  return latest;
}
