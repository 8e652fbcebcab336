// What happened in a span of time, in sentences. Knows no page: a sentence is a list of texts and of lists of names.
import { LANGUAGE } from "./language.js";

const TOGETHER_MILLIS = 10_000; // between two that belong to one sentence
const BEFORE_MILLIS = 600_000; // how long before a failure something that people did may be its cause

const one = (n, single, many) => n === 1 ? single : many;
const number = (n) => n.toLocaleString(LANGUAGE);

const UNITS = [[86_400_000, "day"], [3_600_000, "hour"], [60_000, "minute"], [1000, "second"]];

/** "4 seconds", "5 minutes", "2 hours". */
export function lasting(millis) {
  const [size, unit] = UNITS.find(([size]) => millis >= size) ?? UNITS.at(-1);
  const n = Math.max(1, Math.round(millis / size));
  return `${n} ${unit}${n === 1 ? "" : "s"}`;
}

function kindOf({ type, member }, before) {
  switch (type) {
    case "member-suspect": return "silent";
    case "member-failed": return "failed";
    case "member-leave": return "left";
    case "member-reap": return "removed";
    case "member-join": return before ? "back" : "joined";
    case "member-alive": return before?.state === "failed" || before?.state === "left" ? "back" : "answered";
    case "member-update": return member.state === "leaving" ? "leaving" : "changed";
    default: return type;
  }
}

/** Which tags are other than before: `release: v1 → v2`. */
function changesOf(before, after) {
  const [old, now] = [before?.tags ?? {}, after.tags ?? {}];
  return [...new Set([...Object.keys(old), ...Object.keys(now)])].sort().filter((key) => old[key] !== now[key])
    .map((key) => `${key}: ${old[key] ?? "none"} → ${now[key] ?? "none"}`).join(", ");
}

const within = ({ at, until, names }) => names.length > 1 && until - at >= 1000 ? `, within ${lasting(until - at)}` : "";
const after = ({ waits }) => waits.length ? ` after ${lasting(Math.max(...waits))}` : "";
const alike = ({ details }) => details.size === 1 && [...details][0] ? `: ${[...details][0]}` : "";

const again = ({ times }) => times > 1 ? `, ${number(times)} times` : "";

/** "for 20 seconds", or "for 20 seconds to 3 minutes" where they differ. */
function apart({ spans }) {
  const [shortest, longest] = [Math.min(...spans), Math.max(...spans)].map(lasting);
  return ` for ${shortest === longest ? "" : `${shortest} to `}${longest}`;
}

const SENTENCES = {
  differed: (step) => [step.names, " saw the group differently than this peer", apart(step)],
  silent: (step) => [step.names, one(step.names.length, " did not answer", " did not answer any more"), within(step)],
  failed: (step) => [step.names, " failed", step.names.length === 1 ? after(step) : within(step), alike(step)],
  answered: (step) => [step.names, " answered again", after(step)],
  back: (step) => [step.names, one(step.names.length, " is back", " are back"), after(step)],
  joined: (step) => [step.names, " joined", within(step)],
  leaving: (step) => [step.names, one(step.names.length, " said that it leaves", " said that they leave")],
  left: (step) => [step.names, " left, as ", one(step.names.length, "it said itself", "they said themselves")],
  removed: (step) => [step.names, one(step.names.length, " was removed from the list", " were removed from the list")],
  changed: (step) => [step.names, " changed ", one(step.names.length, "its tags", "their tags"), alike(step)],
  "user-event": (step) => ["Somebody sent the event ", step.names, alike(step)],
  conflict: (step) => ["The name ", step.names, " was used twice", alike(step)],
  recovery: (step) => [...step.details],
  action: (step) => [...step.told, again(step)],
  "no-action": (step) => [...step.told, again(step)],
};

const detailOf = (kind, event, before) => kind === "changed" ? changesOf(before, event.member) : kind === "recovery" ? event.message
  : kind === "failed" || kind === "user-event" || kind === "conflict" ? event.reason ?? "" : "";

/** Each as an event of its beginning. */
const disagreementsOf = ({ disagreements = [], from }) => disagreements.map(({ name, since, until }) => (
  { at: Math.max(from, since), type: "differed", member: { name }, lasted: until - since }));

/**
 * Tells a recording. `notices` are events of people, what people did (with its own `sentence`) and conflicts, which it does not hold. The answer has
 * `steps`, each `{ kind, at, until, names, sentence }` in the order of time, `summary`, a list of sentences, and the `members`
 * as they stood in the end, with those that were `lost` meanwhile.
 */
export function storyOf(film, notices = []) {
  const { members: list, events, from, until } = film;
  const members = new Map(list.map((member) => [member.name, member]));
  const steps = [];
  const open = new Map();
  const lost = new Map(); // when each that failed did so
  const all = [...events, ...disagreementsOf(film), ...notices.filter(({ at }) => at >= from && at <= until)].sort((a, b) => a.at - b.at);
  for (const event of all) {
    const { name } = event.member;
    const before = event.type.startsWith("member-") ? members.get(name) : undefined;
    const kind = kindOf(event, before);
    const series = event.sentence ? plain(event.sentence) : kind;
    const last = open.get(series);
    const people = kind === "user-event" || kind === "conflict" || kind === "recovery";
    const step = last && !people && event.at - last.until <= TOGETHER_MILLIS ? last : { kind, at: event.at, names: [], waits: [], spans: [], details: new Set(), times: 0, told: event.sentence, changed: event.changed };
    if (step !== last) {
      open.set(series, step);
      steps.push(step);
    }
    step.until = event.at;
    step.times += 1;
    step.names.includes(name) || step.names.push(name);
    step.details.add(detailOf(kind, event, before));
    event.lasted == null || step.spans.push(event.lasted);
    if (before && ["failed", "answered", "back"].includes(kind) && before.since >= from) {
      step.waits.push(event.at - before.since);
    }
    if (kind === "failed") {
      lost.has(name) || lost.set(name, event.at);
    }
    if (kind === "removed") {
      members.delete(name);
    } else if (event.type.startsWith("member-")) {
      members.set(name, event.member);
    }
  }
  return { steps: steps.map((step) => ({ ...step, sentence: [...SENTENCES[step.kind]?.(step) ?? [step.names, ` ${step.kind}`], "."] })), summary: summaryOf(steps, lost, members), members: [...members.values()], lost: [...lost.keys()].map((name) => members.get(name)).filter(Boolean) };
}

/** A sentence as a part of another. */
const inside = ([first, ...rest]) => plain([typeof first === "string" ? first[0].toLowerCase() + first.slice(1) : first, ...rest]);

function summaryOf(steps, lost, members) {
  if (!lost.size) {
    return [[steps.length ? "No member failed in this time." : "Nothing changed in this time."]];
  }
  const [first] = steps.filter(({ kind }) => kind === "silent" || kind === "failed");
  const still = [...lost.keys()].filter((name) => members.get(name)?.state === "failed");
  const end = steps.filter(({ kind }) => kind === "back").at(-1);
  const sentences = [[`${number(lost.size)} of ${number(members.size)} members failed.`]];
  if (lost.size > 1) {
    sentences.push(["The first was ", [first.names[0]], "."]);
  }
  sentences.push(!still.length ? [one(lost.size, "It is", "All are"), " back", end ? `, ${lasting(end.until - first.at)} after it began.` : "."]
    : still.length === lost.size ? [one(still.length, "It is still down.", "All of them are still down.")] : [`${number(still.length)} ${one(still.length, "is", "are")} still down: `, still, "."]);
  const done = steps.filter(({ kind, at, changed }) => (changed || ["user-event", "changed"].includes(kind)) && at <= first.at && first.at - at <= BEFORE_MILLIS).at(-1);
  if (done) {
    sentences.push([`${lasting(first.at - done.at)} before, `, ...done.told ? [inside(done.told)] : done.kind === "changed" ? [done.names, " changed tags"] : ["the event ", done.names, " was sent"], "."]);
  }
  return sentences;
}

/** One sentence without links, for a file. */
export const plain = (sentence) => sentence.map((part) => Array.isArray(part) ? part.join(", ") : part).join("");
