// What is wrong, why, and what to do next; or in one line that nothing is.
import { computed, h, onMounted } from "./lib/vue.js";
import { ForceLeave, Join, Recover } from "./actions.js";
import { causeOf } from "./causes.js";
import { cluster, events, members, outside, self, total } from "./cluster.js";
import { act } from "./dialog.js";
import { drift, settingsOf, watchDrift } from "./drift.js";
import { addressOf, turn } from "./filter.js";
import { explanations } from "./groups.js";
import { LANGUAGE } from "./language.js";
import { MemberLink, Names } from "./links.js";
import { Mark } from "./marks.js";
import { Name } from "./names.js";
import { outage } from "./outage.js";
import { differing, doubt, sentence, signals } from "./signals.js";
import { askSession, refusalOf } from "./session.js";
import { Ago, clock, exact, peerNow, shortTime } from "./time.js";
import { quorumLoss } from "./voting.js";

const LISTED = 3; // members of a kind
const CONFLICT_MILLIS = 600_000; // for how long a name that was used twice is told
const RECOVERY_MILLIS = 600_000; // how long a recovery stays on the overview
const SPREADING_MILLIS = 10_000; // after a change views differ until all have heard of it
const SOURCES = 4;

const of = (n) => `${n.toLocaleString(LANGUAGE)} of ${total.value.toLocaleString(LANGUAGE)} members`;
const has = (n) => n === 1 ? "has" : "have";

const inState = (state) => [...members.value.values()].filter((member) => member.state === state).sort((a, b) => b.since - a.since);

const TOGETHER = ["Look there first: one cause has probably taken them all. They rejoin by themselves as soon as they are reached."];

const listed = (values) => values.flatMap((value, i, all) => [i ? (i === all.length - 1 ? " and " : ", ") : "", h("strong", h("bdi", value))]);

function shared(list) {
  const [found] = explanations(list, [...members.value.values()]);
  return found ? h("p", { class: "shared" }, [found.whole ? "These are all members of " : "All of them are of ", h("bdi", found.key), " ", listed(found.values), "."]) : null;
}

const Next = (text, ...more) => h("p", { class: "next" }, [h("span", { class: "arrow", "aria-hidden": "true" }, "→"), h("span", [text, ...more.filter(Boolean).flatMap((part) => [" ", part])])]);

const Act = (label, action, given) => clock.past == null && !refusalOf(action)
  ? h("button", { type: "button", class: "plain", onClick: () => act(action, given) }, label) : null;

const Since = (at) => h("span", { class: "since", title: exact(at) }, ["since ", shortTime(at), " (", h(Ago, { at }), ")"]);

const Lost = (few) => ({ member, cause }) => h("li", { key: member.name, class: "lost say" }, [
  h(MemberLink, { name: member.name }), " ", h("code", addressOf(member)), " ", Since(member.since), " ", h("span", { class: "cause" }, cause), " ",
  few ? Act("Mark as left for good…", ForceLeave, { name: member.name }) : null,
]);

/** The first few, newest first, with one piece of advice for all that need the same; the rest is a click away. */
function Failed(list) {
  const rest = list.length - LISTED;
  const common = shared(list);
  const advised = new Map();
  for (const member of list.slice(0, rest > 0 ? LISTED : undefined)) {
    const { cause, next } = causeOf(member);
    const advice = common ? TOGETHER : next;
    advised.set(advice, [...advised.get(advice) ?? [], { member, cause }]);
  }
  const more = rest > 0 ? h("a", {
    href: "?state=failed&page=members", onClick: (event) => turn(event, "members", { states: ["failed"], text: "" }),
  }, `${rest.toLocaleString(LANGUAGE)} more`) : null;
  return [common, [...advised].map(([next, lost], i) => h("div", { class: "advised", key: next[0] }, [
    h("ul", lost.map(Lost(rest <= 0))),
    more && i === advised.size - 1 ? h("p", { class: "rest" }, more) : null,
    Next(next[lost.length > 1 || more ? 1 : 0] ?? next[0]),
  ]))];
}

/** Too few for a partition, but too many to have died each by itself. */
function silentZones() {
  const { key, zones, names, since } = outage.value ?? {};
  return zones && {
    id: "outage",
    tone: "failed",
    title: [`All of ${key}${zones.length > 1 ? "s" : ""} `, listed(zones), ` fell silent at once: ${of(names.size)}`],
    body: () => [
      h("p", { class: "say" }, [h(Names, { names: [...names] }), " ", Since(since)]),
      h("p", { class: "shared" }, "Probably the network between them and this peer is broken, and they are still running: a whole zone rarely fails member by member."),
      Reconnect(),
    ],
  };
}

/** Of those that are not told of with others. */
const apart = () => new Set([...signals.partition?.there ?? [], ...outage.value?.names ?? []]);

function failed() {
  const others = apart();
  const list = inState("failed").filter((member) => !others.has(member.name));
  return list.length ? { id: "failed", tone: "failed", title: `${of(list.length)} ${has(list.length)} failed`, body: () => Failed(list) } : null;
}

/** Both sides go on for themselves. */
const Reconnect = () => Next(["Log in to one of their hosts. If its process runs, check switches, routes and firewalls between the two sides (UDP and TCP, port ",
  h("code", String(self.value?.port ?? "")), "): both sides meet again by themselves. If it does not run, start it again."]);

function partition() {
  const { partition: news } = signals;
  return news && {
    id: "partition",
    tone: "failed",
    title: `Partition: ${of(news.thereCount)} were lost at once`,
    body: () => [
      h("p", { class: "say" }, [h(Names, { names: news.there }), " ", Since(news.since)]),
      shared(news.there.map((name) => members.value.get(name)).filter(Boolean)),
      Reconnect(),
    ],
  };
}

/** More than have failed are about to: then these are the news, not those. */
const manySuspected = () => cluster.counts.suspect > Math.max(LISTED, cluster.counts.failed);

function suspected() {
  const silent = outage.value?.names;
  const list = inState("suspect").filter((member) => !silent?.has(member.name));
  return list.length ? {
    id: "suspect",
    tone: manySuspected() ? "failed" : "suspect",
    title: `${of(list.length)} ${list.length === 1 ? "does" : "do"} not answer`,
    body: () => [shared(list), h("p", { class: "say" }, h(Names, { names: list.map(({ name }) => name) })), Next("Wait: within seconds each either answers or counts as failed.")],
  } : null;
}

/** The peer says what is wrong with it and what it does about it; a partition has told of itself already. */
function ofThePeer() {
  const hasOwnFinding = (text) => (signals.partition && text.startsWith("a partition")) || (signals.quorumLoss && text.endsWith(signals.quorumLoss.reason));
  return [signals.notReady, ...signals.problems].filter((text) => text && !hasOwnFinding(text)).map((text, i) => ({
    id: `problem-${i}`,
    tone: text === doubt.value ? "failed" : "suspect",
    title: text === doubt.value ? "This peer may not know the truth" : "This peer has a problem",
    body: () => [h("p", { class: "say" }, sentence(text)), text === doubt.value ? Next("Ask another member before you act on what stands here.") : null],
  }));
}

function conflict() {
  const last = events.value.find((event) => event.type === "conflict");
  return last && peerNow() - last.at < CONFLICT_MILLIS ? {
    id: "conflict",
    tone: "failed",
    title: ["The name ", h(Name, { name: last.member.name }), " is used twice"],
    body: () => [h("p", { class: "say" }, [sentence(last.reason), " ", Since(last.at)]), Next("Give one of the two another name and start it again.")],
  } : null;
}

function quorum() {
  const loss = quorumLoss();
  return loss && {
    id: "quorum",
    tone: "failed",
    title: "Quorum lost: maps, locks and counters are unavailable",
    body: () => [
      h("p", { class: "say" }, [`${loss.missing.length} of ${loss.voters.length} Raft voters ${loss.missing.length === 1 ? "is" : "are"} unreachable: `, h(Names, { names: loss.missing })]),
      Next("If they are still running, restore the network: no data is lost. Keep the remaining nodes running, because they may hold the last copy."),
      Next(["If they are permanently down, run ", h("code", "gossip recover"), ". Restarting them under the same names or marking them as left also starts a recovery. The latest writes may be lost."], Act("Recover…", Recover)),
    ],
  };
}

function recovered() {
  const last = events.value.find((event) => event.type === "recovery");
  return last && peerNow() - last.at < RECOVERY_MILLIS ? {
    id: "recovery",
    tone: "suspect",
    title: "Recovered from quorum loss",
    body: () => [h("p", { class: "say" }, [sentence(last.message), " ", Since(last.at)]), Next("Check the data that your application wrote shortly before the outage.")],
  } : null;
}

const to = (page, label) => h("a", { href: `?page=${page}`, onClick: (event) => turn(event, page) }, label);

function disagreement() {
  const names = [...differing.value];
  const last = events.value.find((event) => event.type.startsWith("member-"));
  return names.length && !(last && peerNow() - last.at < SPREADING_MILLIS) ? {
    id: "agreement",
    tone: "suspect",
    title: `${of(names.length)} ${names.length === 1 ? "sees" : "see"} the group differently`,
    body: () => [h("p", { class: "say" }, h(Names, { names })), Next("After a change this is over within seconds. If it stays, some way between members is broken:", to("views", "see who sees whom"), ".")],
  } : null;
}

function settings() {
  const { differ = 0, differing: list = [], versions = [] } = drift.value;
  const mixed = versions.length > 1 ? `Versions: ${versions.map(({ version, members: n }) => `${version} (${n})`).join(", ")}.` : "";
  return clock.past == null && (differ || mixed) ? {
    id: "drift",
    tone: "suspect",
    title: differ ? `${of(differ)} ${has(differ)} other settings` : `${versions.length} versions are running`,
    body: () => [
      h("ul", { class: "say" }, list.slice(0, LISTED).map((each) => h("li", { key: each.member, title: settingsOf(each) }, [
        h(MemberLink, { name: each.member }), ` ${each.settings.map(({ name }) => name).join(", ") || "by its version's defaults"}`]))),
      mixed ? h("p", { class: "say" }, mixed) : null,
      Next("Give all members the same settings and version, one after the other."),
    ],
  } : null;
}

const Source = (traffic) => h("span", { class: "source", key: `${traffic.source} ${traffic.kind}`, title: traffic.reason }, [
  h("code", traffic.source), ` ${traffic.kind} × ${traffic.count.toLocaleString(LANGUAGE)} `,
]);

function foreign() {
  const sources = signals.foreign;
  const rest = sources.length - SOURCES;
  return sources.length ? {
    id: "foreign",
    tone: "suspect",
    title: `Packets of another group come from ${sources.length === 1 ? "one address" : `${sources.length} addresses`}`,
    body: () => [
      h("p", { class: "say" }, [[...sources].reverse().slice(0, SOURCES).map(Source), rest > 0 ? `and ${rest} more` : ""]),
      Next("They are dropped. If they should belong here, compare label, key and port there with those of this peer."),
    ],
  } : null;
}

function alone() {
  return total.value === 1 && !signals.problems.length ? {
    id: "alone",
    tone: "leaving",
    title: "This peer is alone",
    body: () => [Next(["Start a second one: ", h("code", `gossip agent --join ${self.value ? addressOf(self.value) : "HOST:PORT"}`), "."], Act("Join a group…", Join))],
  } : null;
}

/** The worst first. */
export const findings = computed(() => !cluster.listed ? []
  : [quorum(), partition(), silentZones(), ...ofThePeer(), ...manySuspected() ? [suspected(), failed()] : [failed(), suspected()], recovered(), conflict(), disagreement(), settings(), foreign(), alone()].flat().filter(Boolean)
    .sort((a, b) => RANK[a.tone] - RANK[b.tone]));

const RANK = { failed: 0, suspect: 1, leaving: 2 };

function fine() {
  const { alive, leaving, left } = cluster.counts;
  const agree = signals.agreement?.agreed ? " and agree" : "";
  if (leaving) {
    return `${of(alive)} are alive, ${leaving} ${leaving === 1 ? "is" : "are"} leaving.`;
  }
  return `All ${alive.toLocaleString(LANGUAGE)} members${left ? " that did not leave" : ""} are alive${agree}.`;
}

/** `{ tone, text }`: the whole in a few words. */
export const verdict = computed(() => {
  const [worst] = findings.value;
  if (!cluster.listed) {
    return { tone: "left", text: "Waiting for the first list." };
  }
  if (outside.value && clock.past == null) {
    return { tone: "left", text: [h(Name, { name: self.value.name }), " is not in the group"] };
  }
  return worst ? { tone: worst.tone, text: worst.title } : { tone: "alive", text: fine() };
});

/** One line that leads to the whole: for pages that are about something else. */
export const HealthLine = {
  setup() {
    watchDrift();
    return () => {
      const { tone, text } = verdict.value;
      const rest = findings.value.length - 1;
      return h("a", { class: ["health-line", `tone-${tone}`], href: location.pathname, onClick: (event) => turn(event, "") },
        [h(Mark, { shape: tone }), h("span", { class: "verdict", role: "status" }, text), rest > 0 ? h("span", { class: "more-findings" }, `and ${rest} more`) : null]);
    };
  },
};

const Finding = ({ id, tone, title, body }, i) => h("li", { key: id, class: ["finding", `is-${id.replace(/-\d+$/, "")}`, `tone-${tone}`] }, [
  i ? h("h3", [h(Mark, { shape: tone }), h("span", title)]) : null,
  body(),
]);

export const Health = {
  setup() {
    watchDrift();
    onMounted(askSession);
    return () => {
      const { tone, text } = verdict.value;
      const last = events.value.find((event) => event.type.startsWith("member-"));
      const list = outside.value && clock.past == null ? [] : findings.value;
      return h("section", { class: ["health", `tone-${tone}`, { quiet: !list.length }], "aria-label": "Health" }, [
        h("div", { class: "headline" }, [
          h(Mark, { shape: tone }),
          h("h2", h("span", { class: "verdict", role: "status" }, text)),
          list.length && last && clock.past == null ? h("a", { class: "last", href: "?page=history", onClick: (event) => turn(event, "history") }, "What happened?") : null,
          !list.length && last ? h("p", { class: "last" }, ["Last change ", h(Ago, { at: last.at }), peerNow() - last.at < 1000 ? "" : " ago"]) : null,
        ]),
        list.length ? h("ul", { class: "findings" }, list.map(Finding)) : null,
      ]);
    };
  },
};
