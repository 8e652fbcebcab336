// @ts-nocheck
// The way of the data into the page: list once, follow the events, list again when told or lost.
import { computed, onMounted, onUnmounted, watch } from "./lib/vue.js";
import { caughtUp, cluster, happened, refreshed, relisted, said, total } from "./cluster.js";
import { balancer, lookForBalancer, responderOf, Unreachable } from "./delivery.js";
import { followed, followMember } from "./followed.js";
import { disconnected, heard, renewing, SILENCE_MILLIS, source } from "./freshness.js";
import { get, openStream, readFrom } from "./requests.js";
import { askSession, session } from "./session.js";
import { measured, signals } from "./signals.js";
import { readEvents } from "./sse.js";
import { adjustClock } from "./time.js";

const POLL_MILLIS = 1000;
const POLLS_PER_MEASUREMENT = 5; // as often as a stream's heartbeat
const REFRESH_MILLIS = 15_000;
const HEALTH_GAP_MILLIS = 250; // between health requests during a burst of events
const HEALTH_LAG_MILLIS = 2000; // until a result that the member list has overtaken is withdrawn
const SETTLING_MILLIS = 10_000; // after a membership change
const SETTLING_REFRESH_MILLIS = 1000;
const REFRESHED_AT_MOST = 1000; // members
const LEAST_WAIT_MILLIS = 1000;
const LONGEST_WAIT_MILLIS = 10_000;
const REST_MILLIS = 10_000; // of a page that nobody looks at

let stream = null;
let failures = 0;
let retryTimer = 0;
let startedAt = 0;
let starts = 0;
let assessing = false;
let assessAgain = false;
let changedAt = 0;
let contactAt = 0; // of the latest attempt to connect, or response of the server
let openedAt = 0;
let caught = false; // all that was missed has come

export function follow() {
  setInterval(watchSilence, 2000);
  setInterval(refresh, REFRESH_MILLIS);
  setInterval(assessWhileSettling, SETTLING_REFRESH_MILLIS);
  document.addEventListener("visibilitychange", lookAgain);
  return start();
}

/** Holds the view still while someone reads it; going on lists anew. */
export function pause(paused) {
  source.paused = paused;
  clearTimeout(retryTimer);
  retryTimer = 0;
  close();
  if (!paused) {
    renewing();
    start();
  }
}

async function start() {
  retryTimer = 0;
  startedAt = Date.now();
  starts += 1;
  const mine = starts; // whoever holds the view and goes on quickly has begun another one meanwhile
  close();
  try {
    // This chooses the member. It also avoids a 401, after which browsers forget a proxy's password.
    await askSession();
    if (!session.mayRead) {
      return;
    }
    const { member } = session;
    const recent = () => readFrom(member, "events").then((response) => response.json());
    const [listed, soon] = await Promise.all([readFrom(member, "members"), recent()]);
    const list = await listed.json();
    const page = soon.run === list.run && soon.seq < list.seq ? await recent() : soon;
    if (source.paused || mine !== starts) {
      return;
    }
    relisted(list, page, followMember(responderOf(listed)));
    heard("");
    open();
    measure();
  } catch (failure) {
    if (mine !== starts) {
      return;
    }
    source.problem = failure.message;
    followMember(followed); // Views can now report their own errors.
    session.mayRead && again();
  }
}

/** Whoever logs out sees nothing new, and whoever logs in sees all of it. */
watch(() => session.mayRead, (may) => may ? startIn(0) : close());

/** A load balancer that drains a member keeps its stream open, but sends it no further request. */
watch(() => source.open && session.member.name !== "" && session.member.name !== followed.name, (lost) => lost && relist());

/** Changes between the stream and polling at once, because requests may not reach a member that holds the stream. */
watch(() => balancer.noticed, () => {
  if (stream) {
    stream.abort();
    open();
  }
});

/** After a failure: later and later, and not all pages at once. */
function again() {
  failures += 1;
  const wait = Math.min(LONGEST_WAIT_MILLIS, 500 * 2 ** Math.min(failures, 5));
  startIn(wait * (0.75 + Math.random() / 2));
}

/** The list is needed anew: at once, but never more than once a second. */
function relist() {
  startIn(Math.max(0, startedAt + LEAST_WAIT_MILLIS - Date.now()));
}

function startIn(millis) {
  close();
  if (!retryTimer && !source.paused) {
    retryTimer = setTimeout(start, millis);
  }
}

/**
 * A load balancer that considers load avoids the member that holds a stream, and HAProxy counts a stream for up to ten seconds
 * after the page has closed it. The page therefore looks for a load balancer first, and polls behind one.
 */
async function open() {
  const mine = new AbortController();
  stream = mine;
  openedAt = Date.now();
  contactAt = openedAt;
  caught = false;
  try {
    followed.name && await lookForBalancer(() => get("session"));
    mine === stream && await (balancer.noticed ? poll(mine) : listen(mine));
  } catch (failure) {
    mine === stream && failed(failure);
  }
}

const newEvents = () => `events?${new URLSearchParams({ run: cluster.run, since: cluster.seq })}`;

async function listen(mine) {
  const response = await openStream(newEvents(), mine.signal);
  if (mine === stream) {
    opened();
    catchUp();
  }
  const orderly = await readEvents(response, (type, data) => mine === stream && received(type, data));
  // A server ends a stream to check the login again, which must not look like a lost connection.
  mine === stream && (orderly && Date.now() - openedAt > LEAST_WAIT_MILLIS ? open() : reconnect());
}

async function poll(mine) {
  for (let polls = 0; mine === stream; polls += 1) {
    const page = await get(newEvents());
    if (mine !== stream) {
      return;
    }
    polls ? responded() : opened();
    adjustClock(Date.now() + session.clockOffset);
    if (page.run !== cluster.run || page.truncated) {
      relist();
      return;
    }
    page.events.forEach((event) => received("", event));
    caughtUp(page.notices ?? []);
    if (polls % POLLS_PER_MEASUREMENT === 0) {
      // The server still lists its events when the peer no longer responds.
      measure().then((problem) => (mine === stream || source.resting) && problem !== source.problem && heard(problem));
    }
    caught = true;
    rest();
    await new Promise((next) => { setTimeout(next, POLL_MILLIS); });
  }
}

function opened() {
  failures = 0;
  Object.assign(source, { open: true, resting: false });
  responded();
  assess();
}

function received(type, data) {
  responded(type === "now" ? data.problem ?? "" : source.problem);
  switch (type) {
    case "":
      happened(data) || relist();
      changedAt = Date.now();
      return assess();
    case "relist":
      return relist();
    case "now":
      return told(data);
    case "partition":
      return assess();
    case "foreign":
      return measure();
    case "user-event":
      return said(type, data);
    case "conflict":
    case "recovery":
      said(type, data);
      return assess();
  }
}

function failed(failure) {
  if (failure.status === 0) {
    reconnect();
  } else if (failure instanceof Unreachable && !failures) {
    failures = 1;
    relist();
  } else {
    source.problem = failure instanceof Unreachable ? failure.message : source.problem;
    again();
  }
}

/** Resumes the stream without a new list, unless it has been closed or replaced by then. */
function reconnect() {
  const ended = stream;
  source.resting = false;
  disconnected();
  setTimeout(() => ended === stream && open(), LEAST_WAIT_MILLIS);
}

/** What people sent before the stream began, or while the browser connected it again, it does not tell. */
async function catchUp() {
  const mine = stream;
  const page = await get(`events?since=${cluster.seq}`).catch(() => null); // the stream will tell what is wrong
  if (page && !source.paused) {
    caughtUp(page.notices ?? []);
  }
  if (page && mine === stream) {
    caught = true;
    rest();
  }
}

/**
 * Browsers open six connections to a server over plain HTTP, and each stream takes one: a page that nobody looks at
 * gives its own back, and looks in now and then.
 */
function rest() {
  if (document.hidden && stream && caught) {
    close();
    source.resting = true;
    retryTimer = setTimeout(lookIn, REST_MILLIS);
  }
}

function lookIn() {
  retryTimer = 0;
  open();
}

function told(now) {
  adjustClock(now.at);
  if (!now.problem && !document.hidden) {
    measure();
  }
  if (!now.problem && now.run && (now.run !== cluster.run || now.seq > cluster.seq)) {
    relist();
  }
  rest();
}

function responded(problem) {
  contactAt = Date.now();
  heard(problem);
}

function close() {
  source.resting = false;
  stream?.abort();
  stream = null;
  disconnected();
}

/** A connection can die without a word: then the browser does not reconnect by itself. */
function watchSilence() {
  if (stream && Date.now() - contactAt > 2 * SILENCE_MILLIS) {
    again();
  }
}

/** What the peer counts, and what is wrong with it although it serves, such as a full disk. Resolves with the server's reason if the peer does not respond. */
async function measure() {
  assess();
  let problem = "";
  const stats = await get("stats").catch((failure) => { problem = failure.status >= 500 ? failure.message : ""; });
  if (stats) {
    followed.label = stats.label ?? "";
  }
  if (stats && !source.paused) {
    measured(stats);
  }
  return problem;
}

/** Fetches the health result. Calls during a request cause one more request, so the last change is never missed. */
export async function assess() {
  assessAgain = true;
  if (assessing) {
    return;
  }
  assessing = true;
  while (assessAgain && !source.paused) {
    assessAgain = false;
    const healthBasis = listedCounts();
    const result = await get("health").then((health) => ({ health, healthBasis, healthProblem: "" }),
      (failure) => ({ health: null, healthProblem: `Health is unknown. ${failure.message}` }));
    source.paused || Object.assign(signals, result);
    await new Promise((next) => { setTimeout(next, HEALTH_GAP_MILLIS); });
  }
  assessing = false;
}

const listedCounts = () => JSON.stringify(cluster.counts);

/** Whether the member list has changed since the health result was requested, so that the two may contradict each other. */
export const healthIsBehind = computed(() => Boolean(signals.health && signals.healthBasis) && signals.healthBasis !== listedCounts());

watch(() => healthIsBehind.value && signals.health, (outdated, _, onCleanup) => {
  const timer = outdated && setTimeout(() => Object.assign(signals, { health: null, healthProblem: "Health is not known yet for the latest change." }), HEALTH_LAG_MILLIS);
  onCleanup(() => clearTimeout(timer));
});

/** No event announces the end of the findings that follow a membership change. */
function assessWhileSettling() {
  if (source.open && !document.hidden && signals.health?.findings?.length && Date.now() - changedAt < SETTLING_MILLIS) {
    assess();
  }
}

/** Nothing was asked for while nobody looked. */
function lookAgain() {
  if (source.resting && !document.hidden) {
    clearTimeout(retryTimer);
    close();
    renewing(); // what came meanwhile is there in a moment
    lookIn();
  }
  if (source.open && !document.hidden) {
    measure();
    refresh();
  }
}

/**
 * Asks again and again for the life of the component that calls it: only while somebody looks, at once when they look again,
 * and not while the view is `held`.
 */
export function whileLookedAt(ask, millis, held = () => source.paused) {
  const look = () => cluster.listed && !document.hidden && !held() && ask();
  let timer = 0;
  onMounted(() => {
    timer = setInterval(look, millis);
    document.addEventListener("visibilitychange", look);
  });
  onUnmounted(() => {
    clearInterval(timer);
    document.removeEventListener("visibilitychange", look);
  });
}

/** Only while someone looks, and not when the list is long. */
async function refresh() {
  if (source.open && !document.hidden && total.value <= REFRESHED_AT_MOST) {
    const list = await get("members").catch(() => null); // the stream will tell what is wrong
    if (list) {
      refreshed(list);
    }
  }
}
