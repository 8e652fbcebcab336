// The overview's recent events, where user events cannot displace a membership change.
import { h } from "./lib/vue.js";
import { events, noticesDropped } from "./cluster.js";
import { MoreLink } from "./picture.js";
import { Item, noEvents } from "./timeline.js";

const ROWS = 6;

/** User events get this many further rows if the other events need all of theirs. */
const MIN_USER_EVENT_ROWS = 3;

/** @param {{ type: string }} event */
const isUserEvent = ({ type }) => type === "user-event";

/** User events with one name share the row of the newest. */
function rows() {
  /** @type {Map<string, { newest: Api.Event, count: number }>} */
  const names = new Map();
  for (const event of events.value.filter(isUserEvent)) {
    const { newest, count } = names.get(event.member.name) ?? { newest: event, count: 0 };
    names.set(event.member.name, { newest, count: count + 1 });
  }
  const others = events.value.filter((event) => !isUserEvent(event)).slice(0, ROWS);
  const groups = [...names.values()].slice(0, Math.max(MIN_USER_EVENT_ROWS, ROWS - others.length));
  const counts = new Map([...others.map((newest) => ({ newest, count: 1 })), ...groups].map(({ newest, count }) => [newest, count]));
  const atLeast = noticesDropped() ? " at least" : "";
  return events.value.filter((event) => counts.has(event))
    .map((event) => Item(event, counts.get(event) === 1 ? "" : `${atLeast} ${counts.get(event)} times`));
}

export const RecentEvents = () => h("section", { class: "panel events", "aria-label": "Recent events" }, [
  h("div", { class: "toolbar" }, [h("h2", "Recent events"), h("span", { class: "gap" }), MoreLink("events", "All events")]),
  events.value.length ? h("ol", { class: "log", "aria-label": "Events, newest first" }, rows())
    : h("p", { class: "empty" }, noEvents()),
]);
