// Running text that does not wrap inside a hyphenated name, or between a number and its unit.
import { h } from "./lib/vue.js";

// Each match includes its punctuation, which could otherwise start the next line.
const UNBROKEN = /(\S*\d (?:ms|s|min|h|d)\b\S*|\S+-\S+)/;

/**
 * Uses markup instead of non-breaking characters, so that names can still be copied and searched for.
 *
 * @param {string} text
 */
export const prose = (text) => text.split(UNBROKEN).map((part, i) => i % 2 ? h("span", { class: "unbroken" }, part) : part);
