// @ts-nocheck
// What an operator can do here: for each action what it asks for, what it will do and what came of it.
import { h } from "./lib/vue.js";
import { cluster, members, self } from "./cluster.js";
import { balancer } from "./delivery.js";
import { act, actingMember } from "./dialog.js";
import { DrainEffects } from "./drain.js";
import { Check, Choose, Lines, pairOf, Pairs, Text } from "./fields.js";
import { addressOf } from "./filter.js";
import { LANGUAGE } from "./language.js";
import { Mark } from "./marks.js";
import { Name as Shown } from "./names.js";
import { DONE, FAILED, PARTLY_DONE, SENT } from "./outcome.js";
import { VoterWarning } from "./recovery.js";
import { post } from "./requests.js";
import { KeyRotation } from "./rotation.js";
import { base64 } from "./session.js";
import { Ago, exact, peerNow, span, timeOfDay } from "./time.js";

const MINUTE = 60_000;
const AWAY = [[5 * MINUTE, "5 minutes"], [15 * MINUTE, "15 minutes"], [60 * MINUTE, "1 hour"], [240 * MINUTE, "4 hours"], [1440 * MINUTE, "1 day"], [10_080 * MINUTE, "7 days"]];

const me = () => actingMember() ?? "this peer";
const Name = (name) => h("strong", h(Shown, { name }));
export const living = () => cluster.counts.alive + cluster.counts.suspect;
export const counted = (n, noun) => `${n.toLocaleString(LANGUAGE)} ${noun}${n === 1 ? "" : "s"}`;
const others = () => counted(Math.max(0, living() - (self.value?.state === "alive" ? 1 : 0)), "other member");
const gone = () => ["leaving", "left"].includes(self.value?.state);
export const bytesOf = (text) => new TextEncoder().encode(text).length;
const P = (...content) => h("p", content);

export const Join = {
  id: "join",
  label: "Join a cluster",
  about: "Connect this peer to a cluster through one or more member addresses.",
  start: () => ({ addresses: "" }),
  fields: (values) => Lines(values, "addresses", "Addresses", { placeholder: "10.0.0.1:7946", help: "One address per line. The default port is 7946." }),
  check: (values) => addressesOf(values).length ? addressesOf(values).map(wrongAddress).find(Boolean) ?? "" : "Enter at least one address.",
  effect: (values) => [
    P(Name(me()), addressesOf(values).length === 1 ? " will try to join through this address:" : " will try to join through these addresses:"),
    h("ul", addressesOf(values).map((address) => h("li", { key: address }, h("code", address)))),
    P("If the join succeeds, that cluster merges with this one (", counted(living(), "member"), "). To separate them again, members must leave."),
  ],
  verb: "Join",
  waiting: "Contacting the addresses…",
  run: (values) => post("join", { addresses: addressesOf(values) }),
  outcome: ({ joined, results }) => joined === results.length ? DONE : joined ? PARTLY_DONE : FAILED,
  result: (values, { joined, results }) => [
    P(joined ? `Joined through ${joined} of ${results.length} ${results.length === 1 ? "address" : "addresses"}.` : "Could not join through any address."),
    h("ul", { class: "outcomes" }, results.map(({ address, ok, error }) => h("li", { key: address }, [
      h(Mark, { shape: ok ? "alive" : "failed" }), h("code", address), ` ${ok ? "joined" : error}`]))),
  ],
};

/** What is wrong with an address as people write it; the peer looks at the rest. */
function wrongAddress(address) {
  const [, port] = /^(?:\[[^\]]*\]|[^:]*):([^:]*)$/.exec(address) ?? [];
  return port === undefined || (/^\d{1,5}$/.test(port) && Number(port) < 65_536) ? ""
    : `Invalid address "${address}": the port must be between 0 and 65535.`;
}

const addressesOf = (values) => values.addresses.split(/[\s,]+/).filter(Boolean);

export const Leave = {
  id: "leave",
  label: "Leave the cluster",
  about: "Leave gracefully. The process keeps running.",
  danger: true,
  unfit: () => gone() ? `${me()} has already left.` : "",
  effect: () => [
    P(Name(me()), ` will notify ${others()} that it is leaving. Its process keeps running.`),
    P("They will list it as left and raise no alert. It receives no updates until it rejoins."),
    balancer.noticed ? P("The load balancer may stop sending it requests. To rejoin, you must then open its own address, or restart it.") : null,
    h(DrainEffects, { singletons: "Its singleton verticles stop, and start on another candidate if there is one." }),
  ],
  verb: () => "Leave the cluster",
  run: () => post("leave"),
  result: () => P(Name(me()), " has left the cluster. Use Rejoin to return."),
};

export const Rejoin = {
  id: "rejoin",
  label: "Rejoin",
  about: "Return to the cluster after leaving.",
  unfit: () => gone() ? "" : `${me()} is already in the cluster.`,
  effect: () => P(Name(me()), " will rejoin the cluster with the same name and tags."),
  verb: "Rejoin",
  run: () => post("rejoin"),
  result: () => P(Name(me()), " has rejoined the cluster."),
};

const awayUntil = () => (self.value?.away ?? 0) > peerNow() ? self.value.away : 0;

export const Away = {
  id: "away",
  label: "Announce maintenance",
  about: "Hand over this peer's keys, and suppress membership alerts while it is down for planned work.",
  start: () => ({ millis: awayUntil() ? 0 : 15 * MINUTE }),
  fields: (values) => Choose(values, "millis", "Duration", [...awayUntil() || !Number(values.millis) ? [[0, "End now"]] : [], ...AWAY],
    { help: awayUntil() ? `Maintenance is active until ${timeOfDay(awayUntil())}.` : "Maintenance ends after this time or when the peer restarts." }),
  effect: ({ millis }) => Number(millis)
    ? [P(Name(me()), " will be in maintenance until ", h("strong", { title: exact(peerNow() + Number(millis)) }, timeOfDay(peerNow() + Number(millis))), ` (${span(Number(millis))}).`),
      h(DrainEffects, { singletons: "Singleton verticles stay where they are." }),
      P("It remains a member. If it stops responding during this time, no alert reports it as failed. Failing calls and a lost quorum still raise alerts.")]
    : P("Maintenance of ", Name(me()), " will end. It takes back its keys, and alerts are raised if it stops responding."),
  verb: ({ millis }) => Number(millis) ? "Start maintenance" : "End maintenance",
  run: ({ millis }) => post("away", { durationMillis: Number(millis) }),
  result: ({ millis }) => P(Number(millis) ? `Maintenance announced for ${span(Number(millis))}.` : "Maintenance ended."),
};

const tagsOf = ({ tags }) => new Map(tags.filter(({ key }) => key.trim()).map(({ key, value }) => [key.trim(), value]));

/** Compares with the tags that the form began with, so that what the application has changed meanwhile is kept. */
function changesOf(values) {
  const before = new Map(Object.entries(values.before));
  const after = tagsOf(values);
  return [...new Set([...before.keys(), ...after.keys()])].sort()
    .filter((key) => before.get(key) !== after.get(key))
    .map((key) => ({ key, after: after.get(key) }));
}

const TagValue = (value) => value ? h("code", value) : "(empty)";

/** Describes the change from the peer's current tag, which the form may not contain. */
function Change({ key, after }) {
  const current = new Map(Object.entries(self.value?.tags ?? {})).get(key);
  return h("li", { key }, [
    h("strong", key), " ",
    current === after ? after == null ? "is already removed" : ["stays ", TagValue(after)]
      : after == null ? ["is removed, was ", TagValue(current)]
        : current == null ? ["is added: ", TagValue(after)]
          : [TagValue(current), " becomes ", TagValue(after)],
  ]);
}

export const Tags = {
  id: "tags",
  label: "Change tags",
  about: "Edit the metadata that this peer advertises to the cluster.",
  start: ({ before = self.value?.tags ?? {} }) => ({ before, tags: Object.entries(before).sort().map(([key, value]) => pairOf(key, value)) }),
  fields: (values) => Pairs(values, "tags", "tag"),
  check: (values) => {
    const names = values.tags.map(({ key }) => key.trim());
    const nameless = values.tags.find(({ key, value }) => !key.trim() && value);
    return nameless ? `Enter a name for the value "${nameless.value}".`
      : names.find((name, i) => name && names.indexOf(name) !== i) ? `The tag "${names.find((name, i) => name && names.indexOf(name) !== i)}" appears more than once.`
        : changesOf(values).length ? "" : "No tags have changed.";
  },
  effect: (values) => [
    P("The tags of ", Name(me()), " will change as follows. This affects applications that select members by tag."),
    h("ul", changesOf(values).map(Change)),
    P("A restart undoes this change, unless the storage option ", h("code", "keepTags"), " is set."),
  ],
  verb: "Change tags",
  run: (values) => post("tags/update", {
    set: Object.fromEntries(changesOf(values).filter(({ after }) => after != null).map(({ key, after }) => [key, after])),
    remove: changesOf(values).filter(({ after }) => after == null).map(({ key }) => key),
  }),
  result: (values, { tags }) => P(Object.keys(tags).length ? "Current tags: " : "All tags were removed.",
    Object.entries(tags).sort().map(([key, value]) => h("span", { class: "tag", key }, `${key}=${value}`))),
};

export const editTag = (key, value) => act(Tags, { before: { [key]: value } });

const forgettable = (prune) => [...members.value.values()]
  .filter((member) => !member.self && (member.state === "failed" || prune && member.state === "left"))
  .map((member) => member.name).sort();

const target = (prune) => ({ name }) => ({ name: name ?? forgettable(prune)[0] ?? "", typed: !name && !forgettable(prune).length });

/** The field keeps its kind while the dialog is open. */
function Who(values, prune) {
  const names = [...new Set([...forgettable(prune), values.name])];
  return !values.typed
    ? Choose(values, "name", "Member", names.map((name) => [name, `${name}, ${members.value.get(name)?.state ?? "unknown"}`]))
    : Text(values, "name", "Member", { help: forgettable(prune).length ? "" : `No member has ${prune ? "failed or left" : "failed"}.` });
}

function StateOf(name) {
  const member = members.value.get(name);
  return member ? [` (${addressOf(member)}), ${member.state} for `, h(Ago, { at: member.since }), ","] : ", which this peer does not know,";
}

const Objection = (name) => ["alive", "suspect", "leaving"].includes(members.value.get(name)?.state)
  ? P("This member has ", h("strong", "not failed"), ". If it is running, it will refute this and remain in the cluster.") : null;

export const ForceLeave = {
  id: "force-leave",
  forOwner: true,
  label: "Mark as left",
  about: "Stop alerts for a failed member that will not return.",
  danger: true,
  start: target(false),
  fields: (values) => Who(values, false),
  check: ({ name }) => name ? "" : "Enter a member name.",
  effect: ({ name }) => [P("All members will mark ", Name(name), StateOf(name), " as left."), Objection(name), VoterWarning(name)],
  verb: ({ name }) => `Mark ${name} as left`,
  run: ({ name }) => post("force-leave", { name }),
  outcome: () => SENT,
  result: ({ name }) => P("The request to mark ", Name(name), " as left was broadcast."),
};

export const Prune = {
  id: "prune",
  forOwner: true,
  label: "Remove member",
  about: "Mark a member as left and remove it from all member lists immediately.",
  danger: true,
  start: target(true),
  fields: (values) => Who(values, true),
  check: ({ name }) => name ? "" : "Enter a member name.",
  effect: ({ name }) => [
    P("All members will mark ", Name(name), StateOf(name), " as left and remove it from their member lists."),
    Objection(name),
    VoterWarning(name),
  ],
  verb: ({ name }) => `Remove ${name}`,
  run: ({ name }) => post("force-leave", { name, prune: true }),
  outcome: () => SENT,
  result: ({ name }) => P("The request to remove ", Name(name), " was broadcast."),
};

export const UserEvent = {
  id: "event",
  label: "Send an event",
  about: "Broadcast a user event to all members.",
  start: () => ({ name: "", payload: "", coalesce: false }),
  fields: (values) => [
    Text(values, "name", "Name", { placeholder: "deploy" }),
    Lines(values, "payload", "Payload", { help: "Optional. The name and payload must fit in one packet." }),
    Check(values, "coalesce", "Coalesce: only the latest event with this name matters"),
  ],
  check: ({ name }) => name.trim() ? "" : "Enter an event name.",
  effect: ({ name, payload, coalesce }) => [
    P("The event ", Name(name.trim()), ` will be sent to ${counted(living(), "member")}`, payload ? ` with a payload of ${counted(bytesOf(payload), "byte")}.` : " without a payload."),
    P("Applications may act on it. This cannot be undone.", coalesce ? " A later event with this name replaces it on members that have not received it yet." : ""),
  ],
  verb: "Send event",
  run: ({ name, payload, coalesce }) => post("event", { name: name.trim(), payload: base64(payload), coalesce }),
  result: ({ name }, { lamport }) => P("The event ", Name(name.trim()), ` was sent (Lamport time ${lamport}).`),
};

export const Keys = {
  id: "keys",
  forOwner: true,
  label: "Rotate the cluster key",
  about: "Replace the encryption key on all members in three steps.",
  component: KeyRotation,
};
