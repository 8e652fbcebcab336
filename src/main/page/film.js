// @ts-nocheck
// A film: members as they stood at one moment and every event since, so that any later one can be shown.
import { STATES } from "./cluster.js";

export const MAX_BYTES = 32 * 1024 * 1024;
const MAX_MEMBERS = 20_000;
const MAX_EVENTS = 50_000;
const LISTED = 1000;
const LATEST_DATE = 8.64e15;

const isText = (value) => typeof value === "string" && value.length > 0 && value.length <= 255;
const isNumber = (value) => Number.isSafeInteger(value) && value >= 0;
const isPlain = (value) => value !== null && typeof value === "object" && !Array.isArray(value);

function need(ok, what) {
  if (!ok) {
    throw new Error(`Invalid recording: ${what}.`);
  }
}

function checkMember(member, where) {
  need(isPlain(member), `${where} is not a member`);
  need(isText(member.name), `${where} must have a name of 1 to 255 characters`);
  need(STATES.includes(member.state), `${where} has the unknown state ${JSON.stringify(member.state)?.slice(0, 40)}`);
  need(isText(member.host) && isNumber(member.port) && member.port < 65_536, `${where} has no address`);
  need(isNumber(member.incarnation) && isNumber(member.since), `${where} has no incarnation or time`);
  const tags = member.tags ?? {};
  need(isPlain(tags) && Object.values(tags).every((value) => typeof value === "string"), `${where} has tags that are not strings`);
}

function checkEvent(event, where) {
  need(isPlain(event) && isText(event.type) && isText(event.run) && isNumber(event.seq), `${where} is not an event`);
  need(isNumber(event.at), `${where} has no time`);
  need(event.reason === undefined || typeof event.reason === "string", `${where} has a reason that is not a string`);
  checkMember(event.member, `the member of ${where}`);
}

const isString = (value) => typeof value === "string";
const isTime = (value) => isNumber(value) && value <= LATEST_DATE;
const every = (list, test) => Array.isArray(list) && list.every((item) => isPlain(item) && test(item));
const isNames = (list) => Array.isArray(list) && list.every(isString);

const isTags = (tags) => tags === undefined || (isPlain(tags) && Object.values(tags).every(isString));

const isHealth = (health) => isPlain(health) && isString(health.headline) && isNumber(health.alive) && isNumber(health.expected)
  && every(health.findings, (finding) => [finding.code, finding.title, finding.text, finding.advice].every(isString)
    && isNames(finding.members) && isNumber(finding.count) && isTime(finding.since ?? 0) && isTags(finding.tags));

const isSentence = (sentence) => isString(sentence?.text) && Array.isArray(sentence.parts)
  && sentence.parts.every((part) => isString(part) || isNames(part) || (isString(part?.quote) && isTags(part.tags)));

const isHistory = (history) => isPlain(history) && isTime(history.from) && isTime(history.until) && every(history.summary, isSentence)
  && every(history.incidents, ({ at, sentences }) => isTime(at) && every(sentences, isSentence))
  && every(history.steps, ({ kind, at, until, sentence }) => isString(kind) && isTime(at) && isTime(until) && isSentence(sentence));

/** The health that the server computed for a moment; null if the recording has none. */
export const healthAt = (film, at) => film.health?.findLast((each) => each.at <= at)?.health ?? null;

/** A clock that was put right turned time back: what came after an event is never shown before it. */
function inOrder(film) {
  let last = film.from;
  const events = film.events.map((event) => {
    last = Math.max(last, event.at);
    return event.at === last ? event : { ...event, at: last };
  });
  return { ...film, events, until: Math.max(film.until, last) };
}

/** What somebody else may have written, if it is a film; throws what is wrong with it. */
export function checked(film) {
  if (!isPlain(film) || !("film" in film)) {
    throw new Error("This file is not a recording. Choose one that \"Save recording\" has written.");
  }
  need(film.film === 1, `this release reads format 1, but the field "film" is ${JSON.stringify(film.film).slice(0, 40)}`);
  need(isNumber(film.from) && isNumber(film.until) && film.from <= film.until, "from and until must form a time range");
  need(isText(film.run) && isNumber(film.seq), "run or seq is missing");
  need(Array.isArray(film.members) && film.members.length <= MAX_MEMBERS, `members must be an array of at most ${MAX_MEMBERS} entries`);
  need(Array.isArray(film.events) && film.events.length <= MAX_EVENTS, `events must be an array of at most ${MAX_EVENTS} entries`);
  film.members.forEach((member, i) => checkMember(member, `member ${i + 1}`));
  film.events.forEach((event, i) => checkEvent(event, `event ${i + 1}`));
  const apart = film.disagreements ?? [];
  need(Array.isArray(apart) && apart.length <= LISTED, `disagreements must be an array of at most ${LISTED} entries`);
  apart.forEach((each, i) => need(isPlain(each) && isText(each.name) && isNumber(each.since) && isNumber(each.until) && each.since <= each.until, `disagreement ${i + 1} must have a name and a time range`));
  need(film.health === undefined || every(film.health, (each) => isNumber(each.at) && isHealth(each.health)), "health is malformed");
  need(film.history === undefined || isHistory(film.history), "history is malformed");
  return inOrder(film);
}

/** Number of the events up to a moment. */
export function countUntil(film, at) {
  let low = 0;
  let high = film.events.length;
  while (low < high) {
    const middle = (low + high) >> 1;
    if (film.events[middle].at <= at) {
      low = middle + 1;
    } else {
      high = middle;
    }
  }
  return low;
}

/** What the page showed at a moment: `{ members, counts, events, run, seq }`, the newest event first. */
export function stateAt(film, at) {
  const members = new Map(film.members.map((member) => [member.name, member]));
  const past = film.events.slice(0, countUntil(film, at));
  for (const { type, member } of past) {
    if (type === "member-reap") {
      members.delete(member.name);
    } else {
      members.set(member.name, member);
    }
  }
  const counts = Object.fromEntries(STATES.map((state) => [state, 0]));
  for (const member of members.values()) {
    counts[member.state] += 1;
  }
  const last = past.at(-1) ?? film;
  return { members, counts, events: past.slice(-LISTED).reverse(), run: last.run, seq: last.seq };
}

/** The last events of one member up to a moment, oldest first. */
export const eventsOf = (film, name, at) => film.events.slice(0, countUntil(film, at)).filter((event) => event.member.name === name).slice(-12);

const WORST = ["failed", "suspect", "leaving", "left", "alive"];

/** How many events fall into each of `n` parts of the whole, and the worst state among them. */
export function density(film, n) {
  const parts = Array.from({ length: n }, () => ({ events: 0, worst: "" }));
  const length = Math.max(1, film.until - film.from);
  for (const event of film.events) {
    const part = parts[Math.min(n - 1, Math.max(0, Math.floor(((event.at - film.from) / length) * n)))];
    part.events += 1;
    if (!part.worst || WORST.indexOf(event.member.state) < WORST.indexOf(part.worst)) {
      part.worst = event.member.state;
    }
  }
  return parts;
}
