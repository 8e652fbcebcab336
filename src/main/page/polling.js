// Data that a view requests repeatedly, but only while the view is open, visible and shows the present.
import { onMounted, onUnmounted, shallowRef, watch } from "./lib/vue.js";
import { assess, whileLookedAt } from "./feed.js";
import { clock } from "./time.js";

/**
 * @template T
 * @typedef {object} Polled
 * @property {T | null} data the latest response; kept when a later request fails
 * @property {number} at when it arrived, by the peer's clock
 * @property {string} problem why the latest request failed; empty if it succeeded
 */

/**
 * Polls for the life of the calling component, one request at a time.
 *
 * @template T
 * @param {() => Promise<T>} request
 * @param {number} millis the interval
 * @param {object} [options]
 * @param {() => string} [options.input] what the request depends on; a change repeats it at once
 * @param {(data: T) => number} [options.pause] how many milliseconds to skip after this response; evaluated at every interval
 * @param {(data: T) => string} [options.condition] the part of the response that health also reports. A change refreshes
 *   the headline, which has its own schedule and would contradict the figures below it.
 */
export function polled(request, millis, { input = () => "", pause = () => 0, condition = () => "" } = {}) {
  const latest = shallowRef(/** @type {Polled<T>} */ ({ data: null, at: 0, problem: "" }));
  let loading = false;
  let closed = false;
  let loadedAt = 0;

  const due = () => !latest.value.data || performance.now() >= loadedAt + pause(latest.value.data);

  async function load() {
    if (loading || closed || document.hidden || clock.past != null) {
      return;
    }
    loading = true;
    const asked = input();
    try {
      const data = await request();
      if (condition(data) !== (latest.value.data ? condition(latest.value.data) : "")) {
        assess();
      }
      latest.value = { data, at: Date.now() + clock.offset, problem: "" };
      loadedAt = performance.now();
    } catch (failure) {
      latest.value = { ...latest.value, problem: /** @type {Error} */ (failure).message };
    }
    loading = false;
    if (asked !== input()) {
      load();
    }
  }

  onMounted(load);
  onUnmounted(() => { closed = true; });
  watch([input, () => clock.past == null], load);
  whileLookedAt(() => due() && load(), millis);
  return latest;
}
