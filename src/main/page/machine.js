// @ts-nocheck
// The time machine: the whole page as it stood at any moment of the history, or of a film from a file.
import { computed, h, reactive, ref, shallowRef, watch } from "./lib/vue.js";
import { recalled, shown } from "./cluster.js";
import { save } from "./exports.js";
import { pause } from "./feed.js";
import { count } from "./figures.js";
import { filter } from "./filter.js";
import { checked, countUntil, density, eventsOf, healthAt, MAX_BYTES, stateAt } from "./film.js";
import { origin, source } from "./freshness.js";
import { get, post } from "./requests.js";
import { put, signals, taken } from "./signals.js";
import { clock, dayOf, exact, shortTime, timeOfDay } from "./time.js";

const FRAME_MILLIS = 100;
const SETTLED_MILLIS = 300; // browsers allow few changes of the address
const SPEEDS = [1, 10, 60];
const PARTS = 120;


export const machine = reactive({ open: false, playing: false, speed: 10, problem: "", explaining: false });
const film = shallowRef(/** @type {(Api.Film & { history?: Api.History }) | null} */ (null));
const parts = computed(() => (film.value ? density(film.value, PARTS) : []));
let present = null;
let timer = 0;
let settling = 0;

/** Whether a film from a file is shown, of which this server knows nothing. */
export const elsewhere = () => origin.value === "recording";

/** Holds the present still and shows a moment of the stored history, or its end. */
export async function enter(at = 0) {
  machine.problem = "";
  try {
    const newest = await get("film?explain=true");
    const stored = at && at < newest.from && newest.truncated ? await get(`film?explain=true&until=${at}`).catch(() => newest) : newest;
    begin(checked(stored), "");
    if (at) {
      seek(at);
    }
    if (at && at < film.value.from) {
      machine.problem = `No history is available for ${dayOf(at)}, ${timeOfDay(at)}. Showing the start of the history: ${dayOf(film.value.from)}, ${timeOfDay(film.value.from)}.`;
    }
  } catch (failure) {
    machine.problem = failure.message;
  }
}

function begin(next, fileName) {
  stop();
  if (!machine.open) {
    present = { view: recalled(), signals: taken() };
    pause(true);
  }
  film.value = next;
  source.recording = fileName;
  Object.assign(machine, { open: true, problem: "", explaining: false });
  seek(next.until);
}

/** Back to the present. */
export function leave() {
  stop();
  machine.open = false;
  machine.problem = "";
  clock.past = null;
  clearTimeout(settling);
  filter.at = 0;
  shown(present.view);
  put(present.signals);
  film.value = null;
  pause(false);
}

export function seek(at) {
  const { from, until } = film.value;
  clock.past = Math.max(from, Math.min(until, at));
  signals.health = healthAt(film.value, clock.past);
  shown({ ...stateAt(film.value, clock.past), listed: true });
  clearTimeout(settling);
  settling = setTimeout(() => { filter.at = elsewhere() ? 0 : Math.round(clock.past); }, SETTLED_MILLIS);
}

/** A link into the past leads there, and so does the browser's way back. */
export function attend() {
  watch(() => filter.at, (at) => {
    if (at && !machine.open) {
      enter(at);
    } else if (at && !elsewhere() && at !== Math.round(clock.past)) {
      seek(at);
    } else if (!at && machine.open && !elsewhere()) {
      leave();
    }
  }, { immediate: true });
}

function stop() {
  clearInterval(timer);
  machine.playing = false;
}

function play() {
  if (machine.playing) {
    stop();
    return;
  }
  if (clock.past >= film.value.until) {
    seek(film.value.from);
  }
  machine.playing = true;
  let last = performance.now();
  timer = setInterval(() => {
    const now = performance.now();
    const at = clock.past + (now - last) * machine.speed;
    last = now;
    seek(at);
    if (at >= film.value.until) {
      stop();
    }
  }, FRAME_MILLIS);
}

/** To the event before or after this moment. */
function step(direction) {
  const { events, from, until } = film.value;
  const n = countUntil(film.value, clock.past);
  if (direction > 0) {
    seek(events[n]?.at ?? until);
  } else {
    const shownAt = events[n - 1]?.at ?? from;
    seek(shownAt < clock.past ? shownAt : events[countUntil(film.value, shownAt - 1) - 1]?.at ?? from);
  }
}

/** The recording that is shown. */
export const recording = () => film.value;

/** What the film tells of one member up to the moment that is shown. */
export const pastOf = (name) => eventsOf(film.value, name, clock.past);

function saveFilm(saved) {
  const time = new Date(saved.until).toISOString().replace(/\.\d+/, "").replaceAll(":", "-");
  save(`film-${saved.name ?? "gossip"}-${time}.json`, "application/json", JSON.stringify(saved));
}

function savePeriod({ from, until }) {
  machine.problem = "";
  get(`film?explain=true&from=${Math.floor(from)}&until=${Math.ceil(until)}`).then(saveFilm, (failure) => { machine.problem = `Cannot save the recording. ${failure.message}`; });
}

/** Asks the server for the health and history that a recording lacks. The replay works without them. */
async function explain(opened) {
  machine.explaining = true;
  const result = await post("film/explain", opened)
    .then(({ health, history }) => ({ whole: checked({ ...opened, health, history }), problem: "" }))
    .catch((failure) => ({ whole: opened, problem: `Showing members and events only: the server could not compute health and history. ${failure.message}` }));
  if (film.value === opened) {
    Object.assign(machine, { explaining: false, problem: result.problem });
    film.value = result.whole;
    seek(clock.past);
  }
}

async function openFile(event) {
  const [file] = event.target.files;
  event.target.value = "";
  if (!file) {
    return;
  }
  machine.problem = "";
  try {
    if (file.size > MAX_BYTES) {
      throw new Error(`This file is larger than ${MAX_BYTES / 1024 / 1024} MiB.`);
    }
    let json;
    try {
      json = JSON.parse(await file.text());
    } catch {
      throw new Error("Invalid recording: the file is not JSON.");
    }
    begin(checked(json), file.name);
    if (!json.health || !json.history) {
      await explain(film.value);
    }
  } catch (failure) {
    machine.problem = failure.message;
  }
}

const Button = (label, onClick, more = {}) => h("button", { type: "button", class: "button", onClick, ...more }, label);

/** The way back was not found: the page goes on with the present. */
function forget() {
  machine.problem = "";
  filter.at = 0;
}

const FileChoice = {
  setup() {
    const input = ref(null);
    return () => [
      Button("Open a recording", () => input.value.click(), { title: "Replay a recording from a file" }),
      h("input", { ref: input, type: "file", class: "unseen", accept: "application/json,.json", tabindex: -1, "aria-label": "Recording", onChange: openFile }),
    ];
  },
};

const Files = (onSave) => [
  Button("Save recording", onSave, { title: "Download the member list and all events as one file, for example for a bug report" }),
  h(FileChoice),
];

/** Buttons that save a period of the peer's history, and open a file. A replay has its own. */
export const Recordings = (period) => machine.open ? null : Files(() => savePeriod(period));

function Slider() {
  const { from, until } = film.value;
  const most = Math.max(1, ...parts.value.map((part) => part.events));
  return h("div", { class: "reel" }, [
    h("div", { class: "density", "aria-hidden": "true" }, parts.value.map((part, i) => h("span", {
      key: i,
      class: part.worst && `tone-${part.worst}`,
      style: { height: part.events ? `${25 + 75 * (Math.log1p(part.events) / Math.log1p(most))}%` : 0 },
    }))),
    h("input", {
      type: "range",
      "aria-label": "Replay position",
      "aria-valuetext": exact(clock.past),
      min: from,
      max: until,
      step: "any",
      value: clock.past,
      onInput: (event) => seek(Number(event.target.value)),
      onKeydown: (event) => {
        const seconds = { ArrowLeft: -1, ArrowRight: 1, PageDown: -60, PageUp: 60 }[event.key];
        if (seconds) {
          event.preventDefault();
          seek(clock.past + 1000 * seconds);
        }
      },
    }),
    h("div", { class: "axis" }, [from, until].map((at) => h("span", { key: at, title: exact(at) }, dayOf(from) === dayOf(until) ? timeOfDay(at) : `${dayOf(at)}, ${timeOfDay(at)}`))),
  ]);
}

const Bar = () => [
  h("div", { class: "toolbar" }, [
    h("h2", [h("span", { class: "day" }, dayOf(clock.past)), h("time", { class: "moment", datetime: new Date(clock.past).toISOString(), title: exact(clock.past) }, timeOfDay(clock.past))]),
    h("span", { class: "found" }, elsewhere() ? `recording ${source.recording}` : film.value.truncated ? `history begins at ${shortTime(film.value.from)}` : ""),
    h("span", { class: "gap" }),
    Button("‹", () => { stop(); step(-1); }, { "aria-label": "Previous event", title: "Previous event" }),
    Button(machine.playing ? "Stop" : "Play", play, { "aria-pressed": String(machine.playing) }),
    Button("›", () => { stop(); step(1); }, { "aria-label": "Next event", title: "Next event" }),
    h("div", { class: "choices", role: "group", "aria-label": "Speed" }, SPEEDS.map((speed) => h("button", {
      type: "button", key: speed, class: "choice", "aria-pressed": String(machine.speed === speed), onClick: () => { machine.speed = speed; },
    }, `${speed}×`))),
    Button("Back to live", leave, { class: "button live", title: "Stop the replay and show current data" }),
  ]),
  Slider(),
  h("div", { class: "toolbar films" }, [
    Files(() => saveFilm(film.value)),
    h("span", { class: "found" }, `${count(film.value.events.length, "event")}. Recordings do not include round-trip times, shared state or metrics.`),
  ]),
];

const Problem = () => machine.problem ? h("p", { class: "notice", role: "alert" }, machine.problem) : null;

export const TimeMachine = {
  setup: () => () => machine.open || machine.problem
    ? h("section", { class: ["machine", { open: machine.open }], "aria-label": "History replay" }, [machine.open ? Bar() : h("div", { class: "toolbar films" }, Button("Close", forget)), Problem()])
    : null,
};

/** In place of a view of which the history knows nothing. */
export const NotKept = ({ what }) => h("p", { class: "empty" }, `Recordings do not include ${what}. Select "Back to live" to see current data.`);
NotKept.props = ["what"];
