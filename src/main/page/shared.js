// @ts-nocheck
// The keys that a member shares: the table of them, and for this peer's own the ways to write and delete them.
import { h, ref } from "./lib/vue.js";
import { cluster, members, self } from "./cluster.js";
import { act, actingMember } from "./dialog.js";
import { Export } from "./exports.js";
import { Choose, Lines, Text } from "./fields.js";
import { valueOrText } from "./json.js";
import { LANGUAGE } from "./language.js";
import { visible } from "./names.js";
import { Replaced } from "./replaced.js";
import { post } from "./requests.js";
import { session } from "./session.js";
import { Ago, clock, Dash, exact, isoOf, peerNow, span, timeOfDay } from "./time.js";

const MINUTE = 60_000;
const LASTING = [[0, "Never"], [MINUTE, "1 minute"], [5 * MINUTE, "5 minutes"], [60 * MINUTE, "1 hour"], [1440 * MINUTE, "1 day"], [10_080 * MINUTE, "7 days"]];

/** The library's own keys. Changing one by hand would, for example, hide a server from its callers. */
const INTERNAL = ["gossip.", "vertx.", "keyed.", "singleton.", "leader."];

const internalPrefixOf = (key) => INTERNAL.find((prefix) => key.startsWith(prefix));

/** Counts what was written here, so that the table is asked for anew at once. */
export const written = ref(0);

const P = (...content) => h("p", content);
const Key = (key) => h("strong", key);
const others = () => {
  const n = Math.max(0, cluster.counts.alive + cluster.counts.suspect - 1);
  return `${n.toLocaleString(LANGUAGE)} other member${n === 1 ? "" : "s"}`;
};

const noted = (answer) => {
  written.value += 1;
  return answer;
};

const textOf = (value) => typeof value === "string" ? value : JSON.stringify(value);

/** Text that would be read as other JSON keeps its quotes. */
function editable(value) {
  const text = textOf(value);
  return typeof value === "string" && valueOrText(text) !== value ? JSON.stringify(value) : text;
}

/** The choice that keeps the expiry of the edited key. */
const KEEP = "keep";

/** Returns 0 for a key that does not expire. */
function lifetimeOf({ millis, entry }) {
  return millis === KEEP ? Math.max(1, Math.round(entry.expiresAt - peerNow())) : Number(millis);
}

const Expiry = ({ millis, entry }) => P(millis === KEEP ? `The key expires at ${exact(entry.expiresAt)}, as before.`
  : Number(millis) ? `The key expires after ${span(Number(millis))} unless it is set again.` : "The key does not expire.");

const lateForExpiry = ({ millis, entry }) => millis === KEEP && entry.expiresAt <= peerNow() ? "The key has expired meanwhile. Choose a new expiry." : "";

export const SetKey = {
  id: "state-set",
  label: "Set a state key",
  about: "Publish a value that all members can read and only this peer can change.",
  start: ({ entry }) => ({
    key: entry?.key ?? "", value: entry ? editable(entry.value) : "", millis: entry?.expiresAt ? KEEP : 0, channel: entry?.channel ?? "",
  }),
  fields: (values) => [
    Text(values, "key", "Key", { placeholder: "load" }),
    Lines(values, "value", "Value", { rows: 2, help: "JSON, such as 0.5 or {\"cpu\": 0.5}. Other input is stored as a string." }),
    h("div", { class: "two", key: "two" }, [
      Choose(values, "millis", "Expires after", [...values.entry?.expiresAt ? [[KEEP, `Unchanged (at ${timeOfDay(values.entry.expiresAt)})`]] : [], ...LASTING]),
      Text(values, "channel", "Channel", { placeholder: "none", help: "Optional. Only members of this channel see the key." }),
    ]),
  ],
  check: ({ key, value }) => !key.trim() ? "Enter a key."
    : isInternal(key.trim()) ? `The prefix "${internalPrefixOf(key.trim())}" is reserved for internal keys.`
      : value.trim() ? "" : "Enter a value. Use \"\" for an empty string.",
  effect: (values) => {
    const value = valueOrText(values.value);
    const { key, channel, entry } = values;
    return [
      P(Key(key.trim()), " will be set to ", typeof value === "string" ? "the string " : "", h("code", JSON.stringify(value)), ` and replicated to ${others()}`,
        channel.trim() ? [", visible only in the channel ", Key(channel.trim())] : "", "."),
      h(Replaced, { peer: actingMember(), name: key.trim() }),
      entry && entry.key !== key.trim() ? P("The key ", Key(entry.key), " is not renamed, and keeps its value.") : null,
      Expiry(values),
    ];
  },
  verb: ({ key }) => `Set ${key.trim()}`,
  run: (values) => lateForExpiry(values) ? Promise.reject(new Error(lateForExpiry(values))) : post("state/set", {
    key: values.key.trim(),
    value: valueOrText(values.value),
    ...lifetimeOf(values) ? { ttlMillis: lifetimeOf(values) } : {},
    ...values.channel.trim() ? { channel: values.channel.trim() } : {},
  }).then(noted),
  result: (values, { key, value, version, expiresAt }) => [
    P(Key(key), " was set to ", h("code", JSON.stringify(value)), "."),
    P(`Version ${version.counter.toLocaleString(LANGUAGE)}`, expiresAt ? [", expires at ", h("span", { title: exact(expiresAt) }, timeOfDay(expiresAt))] : "", "."),
  ],
};

const DeleteKey = {
  id: "state-delete",
  label: "Delete a state key",
  danger: true,
  effect: ({ entry }) => [
    P(Key(entry.key), ` will be deleted on this peer and ${others()}. Current value: `, h("code", JSON.stringify(entry.value)), "."),
    P("Applications will no longer find this key."),
  ],
  verb: ({ entry }) => `Delete ${entry.key}`,
  run: ({ entry }) => post("state/delete", { key: entry.key }).then(noted),
  result: ({ entry }) => P(Key(entry.key), " was deleted."),
};

export const isInternal = (key) => internalPrefixOf(key) !== undefined;

const Badges = ({ channel, expiresAt, stale }) => [
  channel ? h("span", { class: "badge", title: "Visible only to members of this channel" }, `channel ${channel}`) : null,
  expiresAt ? h("span", { class: "badge", title: `Expires at ${exact(expiresAt)}` }, `expires in ${span(expiresAt - peerNow())}`) : null,
  stale ? h("span", { class: "badge", title: "Restored from an earlier run and not confirmed since" }, "stale") : null,
];

const Change = (entry) => h("span", { class: "changes" }, [
  h("button", { type: "button", class: "plain", "aria-label": `Edit ${entry.key}`, onClick: () => act(SetKey, { entry }) }, "Edit"),
  h("button", { type: "button", class: "plain danger", "aria-label": `Delete ${entry.key}`, onClick: () => act(DeleteKey, { entry }) }, "Delete"),
]);

/** Only what this peer wrote, only in the present, and only by those who may. */
export const changeable = (name) => session.allowed && clock.past == null && members.value.get(name)?.self === true;

export function SharedKeys(name, entries) {
  if (!entries.length) {
    return h("p", { class: "empty" }, "This member has no application keys.");
  }
  const own = changeable(name) && !entries.some(({ key }) => isInternal(key));
  return h("div", { class: "scroll" }, h("table", { class: "plain-table keys" }, [
    h("thead", h("tr", [
      h("th", { scope: "col" }, "Key"), h("th", { scope: "col" }, "Value"), h("th", { scope: "col", class: "number" }, "Age"),
      own ? h("th", { scope: "col", class: "number" }, h("span", { class: "unseen" }, "Actions")) : null,
    ])),
    h("tbody", entries.map((entry) => h("tr", { key: entry.key }, [
      h("th", { scope: "row" }, [visible(entry.key), Badges(entry)]),
      h("td", { class: "value" }, h("code", JSON.stringify(entry.value))),
      h("td", { class: "number" }, entry.since ? h(Ago, { at: entry.since }) : h(Dash)),
      own ? h("td", { class: "number change" }, Change(entry)) : null,
    ]))),
  ]));
}

/** What stands beside the heading: a new key, and all of them as a file. */
export const besideKeys = (name, entries) => [
  changeable(name) ? h("button", { type: "button", class: "button set-key", onClick: () => act(SetKey) }, "Set a key") : null,
  entries.length ? h(Export, {
    table: "state-keys",
    columns: ["peer", "key", "value", "since", "expiresAt", "channel", "stale"],
    rows: () => entries.map(({ peer, key, value, since, expiresAt, channel, stale }) =>
      ({ peer, key, value, since: isoOf(since), expiresAt: isoOf(expiresAt), channel, stale: stale ?? false })),
  }) : null,
];
