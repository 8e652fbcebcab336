// Keeps the keyboard's focus in the page when the control that has it vanishes with its own effect.
import { watch } from "./lib/vue.js";
import { filter, filtered } from "./filter.js";
import { followed } from "./followed.js";
import { dataState, origin } from "./freshness.js";

/** A long list draws its rows only when they are near the viewport, which takes some frames. */
const FRAMES_FOR_A_ROW = 20;
const CURRENT_TAB = "nav.pages [aria-current]";

const isLost = () => document.activeElement === document.body || !document.activeElement?.checkVisibility();

/**
 * Gives a lost focus to the first of these elements that exists.
 *
 * @param {string[]} selectors
 */
function restore(...selectors) {
  if (isLost()) {
    selectors.map((selector) => /** @type {HTMLElement | null} */ (document.querySelector(selector))).find(Boolean)?.focus({ preventScroll: true });
  }
}

/** @param {string} name */
function restoreToRow(name, frames = FRAMES_FOR_A_ROW) {
  restore(`main [data-member="${CSS.escape(name)}"] a`, ...frames ? [] : [CURRENT_TAB]);
  if (frames && isLost()) {
    requestAnimationFrame(() => restoreToRow(name, frames - 1));
  }
}

export function keepFocus() {
  const options = /** @type {const} */ ({ flush: "post" });
  watch(() => filter.member, (name, before) => name || restoreToRow(before), options);
  // The wall display hides or shows the other controls only once it has been drawn.
  watch([() => filter.page, () => filter.service], () => queueMicrotask(() => restore(".wall .exit", CURRENT_TAB)), options);
  watch([origin, () => dataState.value === "paused"], () => restore(".reel input", ".link-button"), options);
  watch(filtered, (is) => is || restore(".search"), options);
  watch(() => followed.previous, (name) => name || restore(CURRENT_TAB), options);
}
