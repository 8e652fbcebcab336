// A page for a screen on the wall: readable from afar, without a hand on it, and never green without news.
import { h, onMounted, onUnmounted } from "./lib/vue.js";
import { members, self } from "./cluster.js";
import { hrefOfPage, turn, turnTo } from "./filter.js";
import { emptyText, freshness } from "./freshness.js";
import { moreFindings, verdict } from "./health.js";
import { LANGUAGE } from "./language.js";
import { Mark } from "./marks.js";
import { Name } from "./names.js";
import { signals } from "./signals.js";
import { peerNow, span, timeOfDay } from "./time.js";

const NAMED = 6;

function Concerned() {
  const list = [...members.value.values()].filter(({ state }) => state === "failed" || state === "suspect").sort((a, b) => b.since - a.since);
  const rest = list.length - NAMED;
  return list.length ? h("ul", { class: "concerned" }, [
    list.slice(0, NAMED).map((member) => h("li", { key: member.name, class: `tone-${member.state}` }, [h(Mark, { shape: member.state }), h(Name, { name: member.name }), h("span", { class: "since" }, span(peerNow() - member.since))])),
    rest > 0 ? h("li", { key: "" }, `and ${rest.toLocaleString(LANGUAGE)} more`) : null,
  ]) : null;
}

/**
 * What replaces the verdict while the data is not live. A screen reader skips the age, which changes every second.
 *
 * @param {import("./freshness.js").Freshness} shown
 */
function NotLive({ state, at, age }) {
  if (!at) {
    return emptyText("Loading…", "");
  }
  return state === "paused" ? `Updates paused at ${timeOfDay(at)}` : state === "past" ? `Replay of ${timeOfDay(at)}`
    : ["Disconnected", age < 1000 ? null : h("span", { "aria-hidden": "true" }, ` for ${span(age)}`)];
}

export const Wall = {
  setup() {
    const escape = (/** @type {KeyboardEvent} */ event) => event.key === "Escape" && turnTo("");
    onMounted(() => {
      document.documentElement.classList.add("on-wall");
      addEventListener("keydown", escape);
    });
    onUnmounted(() => {
      document.documentElement.classList.remove("on-wall");
      removeEventListener("keydown", escape);
    });
    return () => {
      const { state, at } = freshness.value;
      const { health } = signals;
      const told = state === "live" && health != null;
      const { tone, text } = verdict.value;
      return h("section", { class: ["wall", `tone-${told ? tone : "left"}`], "aria-label": "Wall" }, [
        h("div", { class: "state-of-all" }, [
          h(Mark, { shape: told ? tone : "suspect", tone: told ? tone : "left" }),
          h("p", { class: "many" }, told ? [h("strong", health.alive?.toLocaleString(LANGUAGE)), h("span", `of ${health.expected?.toLocaleString(LANGUAGE)} alive`)] : h("strong", "?")),
        ]),
        h("h1", { class: "verdict" }, h("span", { role: "status" }, ["live", "outside"].includes(state) ? text : NotLive(freshness.value))),
        told && moreFindings.value ? h("p", { class: "more-findings" }, moreFindings.value) : null,
        told ? Concerned() : null,
        h("p", { class: "foot" }, [timeOfDay(peerNow()), self.value ? [", as seen by ", h(Name, { name: self.value.name })] : null]),
        h("a", { class: "exit", href: hrefOfPage(""), onClick: (/** @type {MouseEvent} */ event) => turn(event, "") }, "Exit wall display (Esc)"),
        // Drawn by the browser alone, and begun anew with all news: it covers the page also when the script hangs.
        state === "paused" || state === "past" ? null : h("div", { class: "cover", key: at, "aria-hidden": "true" }, "Disconnected"),
      ]);
    };
  },
};
