// @ts-nocheck
// One member: what is the matter with it and what helps, what became of it, and what it says about itself.
import { computed, h, nextTick, onMounted, ref } from "./lib/vue.js";
import { editTag } from "./actions.js";
import { causeOf, lastOf } from "./causes.js";
import { copied } from "./clipboard.js";
import { cluster, members } from "./cluster.js";
import { watchDrift } from "./drift.js";
import { Export } from "./exports.js";
import { addressOf, filter, tabOf, turn, rttOf } from "./filter.js";
import { emptyText, origin } from "./freshness.js";
import { incidentsOf } from "./incidents.js";
import { LANGUAGE } from "./language.js";
import { Loaded } from "./loaded.js";
import { NotKept, pastOf } from "./machine.js";
import { eventLook, Mark } from "./marks.js";
import { Name, visible } from "./names.js";
import { MemberActions } from "./panel.js";
import { polled } from "./polling.js";
import { prose } from "./prose.js";
import { get, getOfMember } from "./requests.js";
import { besideKeys, changeable, isInternal, SharedKeys, written } from "./shared.js";
import { differing, signals } from "./signals.js";
import { Ago, clock, Dash, exact, isoOf, longTime, peerNow, shortTime, timeOfDay } from "./time.js";
import { SavedEvents } from "./timeline.js";
import { versionOf, watchVersions } from "./versions.js";
import { partOf } from "./voting.js";
import { Witnesses } from "./witnesses.js";
import { Workload } from "./workload.js";

const FRESH_MILLIS = 5000;
const WAYS = { ping: "ping", indirect: "indirect ping", tcp: "TCP ping", watch: "monitoring connection", connect: "connection" };
const OUTCOMES = { silent: "no response", nack: "no response to the relay", refused: "refused", ended: "closed", answered: "responded" };
const MOMENT = /^\d{4}-\d\d-\d\d \d\d:\d\d:\d\d\.\d{3} /; // in front of the server's sentences

/** Changes when what the server tells of a member is likely to. */
const changeOf = (name) => [cluster.run, members.value.get(name)?.state, members.value.get(name)?.incarnation].join();

/** The member's events, with the server's sentences. A replay shows the events of its recording until those arrive. */
function whyOf(name) {
  const newestPast = () => origin.value === "peer" ? null : pastOf(name).at(-1);
  const latest = polled(() => getOfMember(name, "why", clock.past == null ? {} : { at: String(Math.floor(clock.past)) }), FRESH_MILLIS,
    { input: () => changeOf(name), subject: () => [newestPast()?.run, newestPast()?.seq].join(), past: true });
  return computed(() => origin.value === "peer" ? latest.value : { data: latest.value.data ?? { sentences: [], events: pastOf(name) }, problem: "" });
}

const stateOf = (name) => polled(() => get(`state?peer=${encodeURIComponent(name)}`).then(({ entries = [] }) => entries.filter(({ deleted }) => !deleted)),
  FRESH_MILLIS, { input: () => [changeOf(name), written.value].join() });

const Copy = {
  props: ["text", "what"],
  setup(props) {
    const done = ref(false);
    const copy = async () => {
      done.value = await copied(props.text);
      setTimeout(() => { done.value = false; }, 2000);
    };
    return () => h("button", { type: "button", class: "plain copy", "aria-label": `Copy ${props.what}`, onClick: copy }, done.value ? "Copied" : "Copy");
  },
};

/** A label that is no text needs a key: another one each time would take focus and selection away. */
const Fact = (label, content, title, key = label) => h("div", { class: "fact", key }, [h("dt", { title }, label), h("dd", content)]);

/** Its part in decisions about maps, locks and counters. */
const Vote = (part) => part && Fact("Raft voter", [part.votes ? `since ${shortTime(part.votes)}` : "yes", part.leads ? `, leader since ${shortTime(part.leads)}` : ""]);

/** In full, however long: nowhere else can they be read. */
const Facts = (member) => h("dl", { class: "facts" }, [
  Fact("Address", [h("code", addressOf(member)), " ", h(Copy, { text: addressOf(member), what: "address" })]),
  versionOf(member) ? Fact("Version", versionOf(member)) : null,
  rttOf(member) == null ? null : Fact("Round-trip time", `${member.rttMillis < 10 ? member.rttMillis.toFixed(2) : Math.round(member.rttMillis)} ms`, "Response time of the latest ping"),
  Fact("Incarnation", member.incarnation.toLocaleString(LANGUAGE), "Increases when the member restarts (by up to 1,000), changes its tags or refutes a suspicion"),
  Fact("Protocol", member.dialect === "serf" ? "Serf" : member.dialect),
  Vote(partOf(member.name, signals.voting ?? undefined)),
  Object.entries(member.tags ?? {}).sort().map(([key, value]) => Fact(h("bdi", visible(key)), [h("bdi", visible(value) || "(empty)"), " ", h(Copy, { text: value, what: `tag ${key}` }), " ",
    changeable(member.name) ? h("button", { type: "button", class: "plain edit-tag", "aria-label": `Edit tag ${key}`, onClick: () => editTag(key, value) }, "Edit") : null], null, `tag ${key}`)),
]);

/** `{ tone, text, next }`: the answer to "what is the matter with it?". */
function answer(member, events, flapping) {
  const newest = [...events].reverse();
  if (member.state === "failed") {
    const { cause, next } = causeOf(member, lastOf(member, newest) ?? lastOf(member));
    return { text: ["Failed since ", shortTime(member.since), ": ", cause, "."], next: next[0] };
  }
  if (member.state === "suspect") {
    const over = member.suspicion == null ? "" : ` ${Math.round(100 * member.suspicion)}% of the suspicion timeout has elapsed.`;
    return { text: `Suspect since ${shortTime(member.since)}: this member is not responding to probes.${over}`, next: "It will be declared failed unless it refutes the suspicion before the timeout." };
  }
  if (member.state === "left" || member.state === "leaving") {
    return { text: member.state === "left" ? "This member left the cluster or was marked as left." : "This member is leaving the cluster." };
  }
  const notes = [
    member.away > peerNow() ? `In maintenance until ${shortTime(member.away)}. Alerts for this member are suppressed.` : "",
    flapping ? "This member is flapping: it has failed and come back repeatedly." : "",
    differing.value.has(member.name) ? "Its membership view differs from this peer's." : "",
  ].filter(Boolean);
  return notes.length ? { tone: "suspect", text: notes.join(" ") } : null;
}

function Answer(member, events, flapping) {
  const found = answer(member, events, flapping);
  return found && h("div", { class: ["answer", `tone-${found.tone ?? member.state}`] }, [
    h("p", { class: "present" }, found.text),
    found.next ? h("p", { class: "next" }, [h("span", { class: "arrow", "aria-hidden": "true" }, "→"), found.next]) : null,
  ]);
}

const Attempts = (attempts) => h("div", { class: "scroll" }, h("table", { class: "plain-table attempts" }, [
  h("thead", h("tr", ["Time", "Method", "Via", "Outcome", "ms"].map((label) =>
    h("th", { scope: "col", key: label, class: { number: label === "ms" } }, label)))),
  h("tbody", attempts.map((attempt, i) => h("tr", { key: i }, [
    h("td", { class: "at", title: exact(attempt.at) }, timeOfDay(attempt.at)),
    h("td", { class: "way" }, WAYS[attempt.way] ?? attempt.way),
    h("td", { class: "through" }, attempt.through ? h(Name, { name: attempt.through }) : h(Dash)),
    h("td", { class: "outcome" }, OUTCOMES[attempt.outcome] ?? attempt.outcome),
    h("td", { class: "number millis" }, attempt.millis < 10 ? attempt.millis.toFixed(1) : Math.round(attempt.millis).toLocaleString(LANGUAGE)),
  ]))),
]));

const saveAttempts = (attempts) => h(Export, {
  table: "attempts",
  columns: ["at", "way", "through", "outcome", "millis"],
  rows: () => attempts.map(({ at, way, through, outcome, millis }) => ({ at: isoOf(at), way, through, outcome, millis })),
});

/** One change, and on request what the peer knows of how it came about. */
function Step(event, sentence) {
  const look = eventLook(event);
  const { by, attempts = [] } = event.evidence ?? {};
  const seenBy = by && by !== event.member.name ? ["reported by ", h(Name, { name: by })] : null;
  return h("li", { class: "event", key: `${event.run}:${event.seq}`, "data-type": event.type }, [
    h(Mark, { shape: look.shape, tone: look.tone }),
    h("div", { class: "what" }, [
      h("span", { class: "verb" }, look.verb), seenBy ? h("span", { class: "seen" }, [" · ", seenBy]) : null,
      event.reason && event.reason !== look.verb ? h("div", { class: "reason" }, prose(event.reason)) : null,
      sentence || attempts.length ? h("details", [
        h("summary", attempts.length ? `${attempts.length} probe attempt${attempts.length > 1 ? "s" : ""}` : "Details"),
        sentence ? h("p", prose(sentence)) : null,
        attempts.length ? [Attempts(attempts), saveAttempts(attempts)] : null,
      ]) : null,
    ]),
    h("time", { class: "when", datetime: isoOf(event.at), title: exact(event.at) }, longTime(event.at)),
  ]);
}

function Steps({ events, sentences }) {
  const told = sentences.length === events.length + 1 ? sentences.slice(1).map((text) => text.replace(MOMENT, "")) : [];
  return events.length
    ? h("ol", { class: "log steps-of-one", tabindex: 0, "aria-label": "Member events, newest first" }, events.map((event, i) => Step(event, told[i])).reverse())
    : h("p", { class: "empty" }, emptyText("No events since the dashboard started.", "No events were recorded up to this moment."));
}

const Part = (title, beside, ...content) => h("section", { class: "panel", "aria-label": title, key: title },
  [h("div", { class: "toolbar" }, [h("h3", title), h("span", { class: "gap" }), beside]), ...content]);

/** Who came by the keyboard is in the page that opened, not on a link that is gone. */
const Heading = {
  props: ["name"],
  setup(props) {
    const heading = ref(null);
    onMounted(() => nextTick(() => document.activeElement === document.body && heading.value?.focus({ preventScroll: true })));
    return () => h("h2", { id: "member", ref: heading, tabindex: -1 }, h("bdi", visible(props.name)));
  },
};

const Head = (name, member) => h("div", { class: "member-head" }, [
  h("a", { class: "back", href: `?page=${filter.page}`, onClick: (event) => turn(event, filter.page) }, `← Back to ${tabOf(filter.page)?.label ?? "the wall display"}`),
  h("div", { class: ["member-name", `tone-${member?.state ?? "left"}`] }, [
    h(Mark, { shape: member?.state ?? "left" }),
    h(Heading, { name }),
    h(Copy, { text: name, what: "name" }),
    member ? h("p", { class: "now" }, peerNow() - member.since < 1000 ? `${member.state} just now` : [member.state, " for ", h(Ago, { at: member.since })]) : null,
    member?.self ? h("span", { class: "badge" }, "this peer") : null,
    h("span", { class: "gap" }),
    member && clock.past == null ? h(MemberActions, { member }) : null,
  ]),
]);

function KeyTables(name, entries) {
  const internal = entries.filter(({ key }) => isInternal(key));
  return [
    SharedKeys(name, entries.filter(({ key }) => !isInternal(key))),
    internal.length ? h("details", { class: "internal" }, [h("summary", `Internal (${internal.length})`), SharedKeys(name, internal)]) : null,
  ];
}

const Keys = (name, state) => Part("Shared state", besideKeys(name, state.data ?? []),
  origin.value === "peer" ? Loaded(state, "the shared state", (entries) => KeyTables(name, entries)) : h(NotKept, { what: "shared state" }));

export const MemberPage = {
  props: ["name"],
  setup(props) {
    const why = whyOf(props.name);
    const state = stateOf(props.name);
    const incidents = incidentsOf(props.name);
    watchDrift();
    watchVersions(props.name);
    const member = computed(() => members.value.get(props.name));
    return () => {
      const events = why.value.data?.events ?? [];
      const Incidents = incidents.draw();
      if (!member.value) {
        return cluster.listed ? h("div", { class: "member" }, [
          Head(props.name),
          h("p", { class: "empty" }, "Member not found."),
          events.length ? Part("History", null, Steps(why.value.data)) : null,
        ]) : null;
      }
      return h("div", { class: "member", role: "region", "aria-labelledby": "member" }, [
        Head(props.name, member.value),
        Answer(member.value, events, incidents.isFlapping()),
        h("div", { class: "columns" }, [
          h("div", { class: "stack-of-parts" }, [
            Incidents && Part("Recent incidents", null, Incidents),
            clock.past == null && !["failed", "left"].includes(member.value.state) ? h(Workload, { name: props.name }) : null,
            Part("History", events.length ? SavedEvents(() => [...events].reverse()) : null, Loaded(why.value, "the events", Steps),
              clock.past == null && !member.value.self ? h(Witnesses, { name: props.name, attempts: Attempts }) : null),
          ]),
          h("div", { class: "stack-of-parts" }, [Facts(member.value), Keys(props.name, state.value)]),
        ]),
      ]);
    };
  },
};
