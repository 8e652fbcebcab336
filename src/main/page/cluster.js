// @ts-nocheck
// What the observed peer believes: the list as it stood at `seq`, and each event after it.
import { computed, reactive, shallowRef, triggerRef } from "./lib/vue.js";
import { peerNow } from "./time.js";

export const STATES = ["alive", "suspect", "leaving", "left", "failed"];
const EVENTS_KEPT = 1000;
const NOTICES_KEPT = 200; // of each type
const REDRAW_MILLIS = 50;
const SAID = "said"; // in place of a run: user events and conflicts have none

let redrawTimer = 0;
let redrawnAt = 0;
let saidSoFar = 0;

/** @type {Vue.Ref<Map<string, Api.Member>>} */
export const members = shallowRef(new Map());
/** @type {Vue.Ref<Api.Event[]>} */
export const events = shallowRef([]); // newest first
export const cluster = reactive({ run: "", seq: 0, listed: false, counts: noCounts() });

export const self = computed(() => {
  for (const member of members.value.values()) {
    if (member.self) {
      return member;
    }
  }
  return null;
});

/** Whether this peer has left the group that it shows: it hears nothing of it any more. */
export const outside = computed(() => ["leaving", "left"].includes(self.value?.state));

export const total = computed(() => STATES.reduce((sum, state) => sum + cluster.counts[state], 0));

/** Members that have not left. */
export const expected = computed(() => total.value - cluster.counts.left);

function noCounts() {
  return Object.fromEntries(STATES.map((state) => [state, 0]));
}

/** Takes a whole list and the events known so far. After a move to another server, the earlier events are not this member's. */
export function relisted(list, page, moved) {
  const restarted = cluster.listed && cluster.run !== list.run;
  const previous = self.value?.name;
  members.value = new Map(list.members.map((member) => [member.name, member]));
  cluster.run = list.run;
  cluster.seq = list.seq;
  cluster.counts = noCounts();
  for (const member of list.members) {
    cluster.counts[member.state] += 1;
  }
  const earlier = moved ? [] : events.value.filter((event) => event.run !== list.run && !(page.notices && event.run === SAID));
  if (restarted) {
    earlier.unshift(restartOf(list, previous));
  }
  const known = page.run === list.run ? page.events : [];
  const notices = (page.notices ?? []).map(({ type, at, body }) => noticeOf(type, at, body));
  events.value = trimmed([...known.filter((event) => event.seq <= list.seq).reverse(), ...notices.reverse(), ...earlier]
    .sort((a, b) => b.at - a.at));
  cluster.listed = true;
  known.forEach(happened);
}

/** Behind a load balancer and in the demo, a new run can be another peer, which has not restarted. */
function restartOf(list, previous) {
  const member = list.members.find((candidate) => candidate.self) ?? { name: "this peer" };
  const at = peerNow();
  return { run: `before ${list.run} at ${at}`, seq: 0, at, type: previous && member.self && member.name !== previous ? "other-peer" : "restart", member };
}

/** Applies one event. False if it does not follow on from what is known: then list again. */
export function happened(event) {
  if (event.run !== cluster.run || event.seq > cluster.seq + 1) {
    return false;
  }
  if (event.seq <= cluster.seq) {
    return true;
  }
  cluster.seq = event.seq;
  cluster.counts = { ...noCounts(), ...event.counts };
  if (event.type === "member-reap") {
    members.value.delete(event.member.name);
  } else {
    members.value.set(event.member.name, event.member);
  }
  remember(event);
  return true;
}

/** What is no change of a member: it has no number, so nothing tells whether one was missed. */
export function said(type, body) {
  remember(noticeOf(type, body.at ?? peerNow(), body));
}

/** Adds those of the server's notices that are not here. */
export function caughtUp(notices) {
  const here = new Set(events.value.map(({ whole }) => whole));
  const missed = notices.filter(({ body }) => !here.has(JSON.stringify(body)));
  if (missed.length) {
    events.value = trimmed([...missed.map(({ type, at, body }) => noticeOf(type, at, body)).reverse(), ...events.value].sort((a, b) => b.at - a.at));
  }
}

function noticeOf(type, at, body) {
  saidSoFar += 1;
  return { run: SAID, seq: saidSoFar, at, type, member: { name: body.name ?? body.member }, message: body.message, reason: textOf(type, body), whole: JSON.stringify(body) };
}

function textOf(type, body) {
  if (type === "recovery") {
    return "the latest writes may be lost";
  }
  if (type === "conflict") {
    return body.lost ? `this peer lost the name to ${body.rival}` : `claimed by both ${body.address} and ${body.rival}`;
  }
  const bytes = Uint8Array.from(atob(body.payload ?? ""), (char) => char.charCodeAt(0));
  return new TextDecoder().decode(bytes);
}

/** Drops the oldest events in place. Each type of notice has its own limit, so that a flood of one displaces nothing else. */
function trimmed(list) {
  const counts = {};
  let kept = 0;
  for (const event of list) {
    const kind = event.run === SAID ? event.type : "member";
    counts[kind] = (counts[kind] ?? 0) + 1;
    if (counts[kind] <= (event.run === SAID ? NOTICES_KEPT : EVENTS_KEPT)) {
      list[kept] = event;
      kept += 1;
    }
  }
  list.length = kept;
  return list;
}

/** Whether the page or the server may have dropped older notices. */
export const noticesDropped = () => events.value.filter(({ run }) => run === SAID).length >= NOTICES_KEPT;

function remember(event) {
  events.value.unshift(event);
  trimmed(events.value);
  redrawSoon();
}

/** All that is shown, to be shown again later. */
export const recalled = () => ({ members: members.value, events: events.value, ...cluster });

/** Shows another moment. */
export function shown(view) {
  members.value = view.members;
  events.value = view.events;
  Object.assign(cluster, { run: view.run, seq: view.seq, counts: view.counts, listed: view.listed });
}

/** A list of the same moment: what changes without an event, such as round trips, is new in it. */
export function refreshed(list) {
  if (list.run === cluster.run && list.seq === cluster.seq) {
    members.value = new Map(list.members.map((member) => [member.name, same(members.value.get(member.name), member)]));
  }
}

/** What has not changed stays the same object: then its row is not drawn anew. */
const same = (before, member) => before && JSON.stringify(before) === JSON.stringify(member) ? before : member;

/** The first event is drawn at once, those that follow on its heels together. */
function redrawSoon() {
  if (!redrawTimer) {
    const rest = redrawnAt + REDRAW_MILLIS - performance.now();
    if (rest > 0) {
      redrawTimer = setTimeout(redraw, rest);
    } else {
      redraw();
    }
  }
}

function redraw() {
  redrawTimer = 0;
  redrawnAt = performance.now();
  triggerRef(members);
  triggerRef(events);
}
