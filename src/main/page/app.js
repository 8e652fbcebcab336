// @ts-nocheck
// The page: whose eyes it looks through, whether to trust that, and one of the pages below.
import { createApp, h, watchEffect } from "./lib/vue.js";
import { Rejoin } from "./actions.js";
import { Charts } from "./charts.js";
import { cluster, expected, members, outside, self } from "./cluster.js";
import { ClusterPage } from "./clusterpage.js";
import { STAY_ADVICE } from "./delivery.js";
import { Demo } from "./demo.js";
import { ActionDialog, act } from "./dialog.js";
import { Entrance } from "./entrance.js";
import { follow, healthIsBehind, pause } from "./feed.js";
import { addressOf, filter, rows, turn } from "./filter.js";
import { keepFocus } from "./focus.js";
import { followed } from "./followed.js";
import { dataState, emptyText, freshness, origin } from "./freshness.js";
import { ROUND_TRIPS } from "./groups.js";
import { findings, HealthLine } from "./health.js";
import { History } from "./history.js";
import { LANGUAGE } from "./language.js";
import { attend, elsewhere, enter, leave, NotKept, TimeMachine } from "./machine.js";
import { GroupChoice, Topology } from "./map.js";
import { Matrix, SaveRoundTrips } from "./matrix.js";
import { Members, noMembers, Toolbar } from "./members.js";
import { MemberPage } from "./member.js";
import { Menu } from "./menu.js";
import { Name } from "./names.js";
import { keepTabInView, Subpages, Tabs } from "./navigation.js";
import { Overview } from "./overview.js";
import { Actions } from "./panel.js";
import { ServicesPage } from "./services.js";
import { session } from "./session.js";
import { signals } from "./signals.js";
import { clock, shortTime, span, timeOfDay } from "./time.js";
import { Events } from "./timeline.js";
import { saveViews, ViewOfViews } from "./views.js";
import { Wall } from "./wall.js";

const WORDS = { outside: "not in the cluster" };
const PAUSE_LABELS = { past: "Back to live", paused: "Resume" };
const TITLES = { stale: "No connection", paused: "Paused", past: "Replay" };

/** One control for the time that is shown: it says how fresh that is, and leads to another. */
const Live = () => {
  const { state, at, age } = freshness.value;
  const troubled = ["live", "outside"].includes(state) && (signals.notReady !== "" || signals.problems.length > 0);
  return h(Menu, { kind: "link", look: [`is-${state}`, { troubled }], title: "Connection status and view options" }, {
    label: () => [
      h("span", { class: "dot", "aria-hidden": "true" }),
      h("span", { class: "word" }, WORDS[state] ?? state),
      at && state !== "past" && state !== "live" ? h("span", { class: "age", "aria-hidden": "true" }, age < 1000 ? "now" : `${span(age)} ago`) : null,
    ],
    default: (close) => [
      h("button", { type: "button", class: "item pause", onClick: () => { close(); state === "past" ? leave() : pause(state !== "paused"); } }, PAUSE_LABELS[state] ?? "Pause"),
      h("button", { type: "button", class: "item past", onClick: () => { close(); enter(); } }, "Replay history"),
      h("a", { class: "item", href: "?page=wall", onClick: (event) => { close(); turn(event, "wall"); } }, "Wall display"),
    ],
  });
};

const Icon = () => h("img", { class: "icon", src: "icon.svg", alt: "", width: 32, height: 32 });

/** A recording can be of another cluster. */
const label = () => elsewhere() ? "" : followed.label;

const NO_SELF = "This view has no local member.";

function Who() {
  if (!self.value) {
    return [h("h1", "gossip"), h("p", { class: "sub" }, emptyText(NO_SELF, NO_SELF))];
  }
  return [
    h("h1", [label() && [h("bdi", { class: "cluster-label", title: label() }, label()), " · "], `${expected.value.toLocaleString(LANGUAGE)} member${expected.value === 1 ? "" : "s"}`]),
    h("p", { class: "sub" }, ["seen from ", h("strong", { class: "self" }, h(Name, { name: self.value.name })), " ", h("code", addressOf(self.value))]),
  ];
}

/** Seen only: a screen reader would begin anew each second. */
const Aged = (age) => age < 1000 ? "" : h("span", { "aria-hidden": "true" }, ` for ${span(age)}`);

const Bar = (kind, role, ...content) => h("div", { class: ["notice", `is-${kind}`], role, key: kind }, content);

/** Over the whole width as soon as the page does not show the present. */
function Trust() {
  const { state, at, age, problem } = freshness.value;
  const from = timeOfDay(at);
  if (state === "past") {
    return null;
  }
  if (!cluster.listed && problem) {
    return Bar("lost", "alert", h("strong", "No data yet. "), problem, " Retrying automatically.");
  }
  if (state === "stale") {
    return Bar("lost", "alert", h("strong", problem ? `${problem} ` : [`No connection to ${self.value?.name ?? "the peer"}`, Aged(age), ". "]),
      `Showing data from ${from}. Retrying automatically.`);
  }
  if (outside.value && state !== "paused") {
    return Bar("outside", "alert", h("strong", [h(Name, { name: self.value.name }), ` left the cluster at ${shortTime(self.value.since)}. `]),
      "It no longer receives updates, so this page shows its last known state.", " ", h("button", { type: "button", class: "button", onClick: () => act(Rejoin) }, "Rejoin"));
  }
  return state === "paused" ? Bar("paused", "status", h("strong", at ? `Paused at ${from}. ` : "Paused. "), "Updates are not shown.", " ",
    h("button", { type: "button", class: "button resume", onClick: () => pause(false) }, "Resume")) : null;
}

/** A member that has stopped needs no advice. */
const cause = (name) => members.value.get(name)?.state === "alive" ? `, which may have restarted, may not be ready, or may be busier than the others. ${STAY_ADVICE} ` : ". ";

const Moved = () => !followed.previous || !self.value || clock.past != null ? null : Bar("moved", "status",
  h("strong", ["This page now shows ", h(Name, { name: self.value.name }), ". "]), "Its requests no longer reached ", h(Name, { name: followed.previous }),
  cause(followed.previous), h("button", { type: "button", class: "button", onClick: () => { followed.previous = ""; } }, "Dismiss"));

/** What is shown one at a time. */
const Pages = () => h("div", { class: "bar" }, [Tabs(), clock.past == null ? Actions() : null]);

const unknown = () => h("p", { class: "empty" }, noMembers());

/** A drawing of the members that are searched for, unless the past knows nothing of what it is made of. */
const drawing = (title, kept, what, Drawing, ...more) => h("section", { class: "panel", "aria-label": title }, [
  Toolbar(title, ...more),
  clock.past != null && !kept ? h(NotKept, { what }) : rows.value.length ? h(Drawing) : unknown(),
]);

const PARTS = {
  "": () => h(Overview),
  members: () => h(Members),
  map: () => drawing("Topology", filter.by !== ROUND_TRIPS, "round-trip times", Topology, h(GroupChoice, { withSpace: true })),
  latency: () => drawing("Latency", false, "round-trip times", Matrix, h(GroupChoice), SaveRoundTrips()),
  views: () => drawing("Views", false, "membership views", ViewOfViews, saveViews()),
  cluster: () => h(ClusterPage),
  services: () => h(ServicesPage),
  events: () => h(Events),
  history: () => h(History),
  charts: () => h(Charts),
  wall: () => h(Wall),
};

const Main = () => filter.member ? h(MemberPage, { name: filter.member, key: filter.member })
  : [filter.page && filter.page !== "wall" ? h(HealthLine) : null, Subpages(), PARTS[filter.page]()];

const Closed = () => h("div", { class: "page" }, [h("header", { class: "top" }, [Icon(), h("div", { class: "who" }, h("h1", "gossip"))]), Entrance(), h(ActionDialog)]);

const App = {
  setup: () => () => !session.mayRead ? Closed() : h("div", { class: "page" }, [
    h("header", { class: "top" }, [Icon(), h("div", { class: "who" }, Who()), Live()]),
    h(Demo),
    Trust(),
    Moved(),
    h(TimeMachine),
    Pages(),
    // The key discards all that the views have loaded when the data begins to come from elsewhere.
    h("main", { key: `${followed.changes} ${origin.value}`, class: { old: freshness.value.old, "health-behind": healthIsBehind.value } }, Main()),
    h(ActionDialog),
    h("footer", [
      "This is one peer's view of the cluster; other members may differ. ",
      h("a", { href: "docs/dashboard.html" }, "Documentation"),
      ", ",
      h("a", { href: "docs/rest.html" }, "HTTP API"),
      ".",
    ]),
  ]),
};

/** What a background tab must show first: that it is not live, or the worst finding. Failed members are counted anyway. */
function alarm() {
  const [worst] = findings.value;
  return TITLES[dataState.value] ?? (worst && worst.code !== "failed" && ["warning", "critical"].includes(worst.severity) ? worst.title : "");
}

watchEffect(() => {
  const { alive, failed } = cluster.counts;
  const subject = filter.member ? [filter.member, "gossip"] : self.value ? [failed && `${failed} failed`, `${alive}/${expected.value} alive`, self.value.name] : ["gossip"];
  document.title = session.mayRead ? [alarm(), ...subject, label()].filter(Boolean).join(" · ") : "gossip";
});

createApp(App).mount("#app");

keepTabInView();
keepFocus();
follow();
attend();
