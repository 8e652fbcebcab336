// Where the page's data comes from, and how old it is. The banner, the dimming, the title and the empty states all derive from this.
import { computed, reactive } from "./lib/vue.js";
import { cluster, outside } from "./cluster.js";
import { clock } from "./time.js";

/** The server sends a heartbeat every 5 seconds. */
export const SILENCE_MILLIS = 8000;

/** A connection that is only being renewed is open again by then. */
const RENEWAL_MILLIS = 3000;

/** Browsers wake a hidden page once a minute. */
const LONGEST_REST_MILLIS = 150_000;

/** What the feed and the replay report. Times are the browser's. */
export const source = reactive({
  /** The name of the file that is replayed, or empty. */
  recording: "",
  /** Whether updates are suspended, by the user or for a replay. */
  paused: false,
  open: false,
  /** Whether a hidden page has released its connection. */
  resting: false,
  /** When the peer last confirmed the data; 0 if never. A server that responds without its peer confirms nothing. */
  confirmedAt: 0,
  renewedAt: 0,
  /** Why the peer cannot be read, or empty. */
  problem: "",
});

const age = () => source.confirmedAt ? Math.max(0, clock.now - source.confirmedAt) : 0;

/** Notes a response of the server. It confirms the data unless the peer has a problem. */
export function heard(problem = source.problem) {
  clock.now = Date.now();
  source.problem = problem;
  if (!problem) {
    source.confirmedAt = clock.now;
  }
}

/** Allows a moment for a connection that the page itself had given up. */
export function renewing() {
  source.renewedAt = Date.now();
}

/** Notes the end of the connection. One that had already fallen silent is lost, and gets no time to be renewed. */
export function disconnected() {
  if (source.open && age() < SILENCE_MILLIS) {
    renewing();
  }
  source.open = false;
}

/** @typedef {"connecting" | "live" | "outside" | "reconnecting" | "stale" | "paused" | "past"} State */

/** @returns {State} */
function stateOf() {
  if (clock.past != null) {
    return "past";
  }
  if (source.paused) {
    return "paused";
  }
  if (!source.confirmedAt) {
    return "connecting";
  }
  if (source.problem) {
    return "stale";
  }
  if (source.resting ? age() < LONGEST_REST_MILLIS : source.open && age() < SILENCE_MILLIS) {
    return outside.value ? "outside" : "live";
  }
  return !source.open && clock.now - Math.max(source.renewedAt, source.confirmedAt) < RENEWAL_MILLIS ? "reconnecting" : "stale";
}

/**
 * @typedef {object} Freshness
 * @property {State} state `outside` if the peer has left its cluster
 * @property {number} at the moment that the data describes, by the peer's clock; 0 without data
 * @property {number} age milliseconds since the peer confirmed the data
 * @property {boolean} old whether the data is outdated although the user expects the present
 * @property {string} problem
 */

export const freshness = computed(/** @returns {Freshness} */ () => {
  const state = stateOf();
  return {
    state,
    at: clock.past ?? (source.confirmedAt && source.confirmedAt + clock.offset),
    age: age(),
    old: state === "stale" || state === "outside" || (state === "reconnecting" && age() >= SILENCE_MILLIS),
    problem: source.problem,
  };
});

/** The state alone, for views that must not be drawn again every second. */
export const dataState = computed(() => freshness.value.state);

/** The peer's present, its stored history, or a file that may be from any cluster. */
export const origin = computed(() => dataState.value !== "past" ? "peer" : source.recording ? "recording" : "history");

/**
 * The text for an empty list of members or events, which is only known to be empty once it has been read.
 *
 * @param {string} present
 * @param {string} past
 */
export const emptyText = (present, past) => origin.value !== "peer" ? past : cluster.listed ? present : source.problem ? "No data yet." : "Loading…";
