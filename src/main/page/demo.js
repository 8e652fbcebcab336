// The controls of `gossip demo`, and what its peers measured after the last action. Other dashboards show nothing.
import { h, onMounted, onUnmounted, shallowRef } from "./lib/vue.js";
import { ANY_MEMBER } from "./delivery.js";
import { count, number } from "./figures.js";
import { MemberLink } from "./links.js";
import { Mark } from "./marks.js";
import { PRESSED_ONCE } from "./once.js";
import { explained, Overdue } from "./outcome.js";
import { prose } from "./prose.js";
import { post, readFrom } from "./requests.js";
import { askSession, refusalOf } from "./session.js";

/** @typedef {"crash" | "pause" | "cut" | "restart" | "add"} Action */
/** @typedef {"starting" | "running" | "paused" | "cut off" | "crashed" | "restarting"} PeerState */

/**
 * @typedef {object} Peer
 * @property {string} name
 * @property {PeerState} state
 * @property {Action[]} actions those that its state allows
 * @property {string[]} keys the carts for which it answered last
 * @property {boolean} singleton
 * @property {string} problem why the last action on it failed, or empty
 * @property {number} [leftMillis] until a pause or cut ends
 */

/**
 * Each time is absent until it has been measured.
 * @typedef {object} Effect
 * @property {Action} action
 * @property {string} peer
 * @property {number} elapsedMillis
 * @property {boolean} awaitsDeparture
 * @property {number} [goneMillis] until all other peers saw it as failed or left
 * @property {number} [returnMillis] until it started, resumed or was reconnected
 * @property {number} [aliveMillis] from its return until all other peers saw it as alive
 * @property {number} keys
 * @property {number} [keysMillis]
 * @property {string} [singletonPeer]
 * @property {number} [singletonMillis]
 */

/**
 * The requests that were sent in a time range.
 * @typedef {object} Period
 * @property {number} requests
 * @property {number} failures
 * @property {number} waiting requests that have had no response for some time
 * @property {number} longestMillis of the requests that have ended
 */

/** @typedef {{ millis: number, text: string, tone: string }} Step */

/**
 * @typedef {object} Status
 * @property {Peer[]} peers
 * @property {boolean} canAdd
 * @property {{ text: string, peer?: string }} suggestion
 * @property {Period[]} periods since the last action; the end of a pause or cut begins a second one
 * @property {Effect} [effect]
 */

const REFRESH_MILLIS = 400;

/** @type {Record<Action, { label: string, done: string, tone: string, during?: string, returned?: string }>} */
const ACTIONS = {
  crash: { label: "Crash", done: "crashed", tone: "failed" },
  pause: { label: "Pause", done: "paused", tone: "suspect", during: "During the pause", returned: "Resumed" },
  cut: { label: "Cut off", done: "cut off", tone: "suspect", during: "During the cut", returned: "Reconnected" },
  restart: { label: "Restart", done: "restarted", tone: "leaving" },
  add: { label: "Add", done: "added", tone: "leaving" },
};

/** @type {Action[]} */
const OF_A_PEER = ["crash", "pause", "cut", "restart"];

/** @type {Record<PeerState, string>} */
const TONES = { starting: "leaving", running: "alive", paused: "suspect", "cut off": "suspect", crashed: "failed", restarting: "leaving" };

/** @param {number} millis */
const duration = (millis) => millis < 1000 ? `${millis} ms` : `${(millis / 1000).toFixed(1)} s`;

/** @type {(millis: number | undefined, text: string, tone?: string) => Step[]} */
const measured = (millis, text, tone = "left") => millis == null ? [] : [{ millis, text, tone }];

/**
 * The completed steps of each period.
 * @param {Effect} effect
 */
function stepsOf({ action, peer, goneMillis, returnMillis, aliveMillis, keys, keysMillis, singletonPeer, singletonMillis }) {
  const { done, tone, returned } = ACTIONS[action];
  const steps = [
    measured(0, `${peer} ${done}`, tone),
    measured(goneMillis, action === "restart" ? "Leave known to all" : "Known to all"),
    measured(keysMillis, `${count(keys, "cart")} moved`),
    measured(singletonMillis, `billing on ${singletonPeer}`, "said"),
    returned ? measured(returnMillis, returned, "leaving") : [],
    returnMillis == null || aliveMillis == null ? [] : measured(returnMillis + aliveMillis, "Alive to all", "alive"),
  ].flat().sort((a, b) => a.millis - b.millis);
  const second = steps.findIndex(({ text }) => text === returned);
  return second < 0 ? [steps] : [steps.slice(0, second), steps.slice(second)];
}

/**
 * Steps are evenly spaced, because their distances range from milliseconds to seconds. Those after a return count from it.
 * @param {Step[]} steps
 * @param {number} [pendingMillis] for how long the departure has not been known to all
 */
const Timeline = (steps, pendingMillis) => h("ol", { class: "demo-timeline" }, [
  ...steps.map(({ millis, text, tone }, i) => h("li", { key: text, class: `tone-${tone}` }, [
    h("strong", i && steps[0].millis ? `+${duration(millis - steps[0].millis)}` : millis ? duration(millis) : "0 s"), " ", h("span", prose(text)), " ",
  ])),
  pendingMillis == null ? null : h("li", { key: "pending", class: "is-pending tone-left", "aria-live": "off" }, [
    h("strong", duration(pendingMillis)), " ", h("span", "Not yet known to all"), " ",
  ]),
]);

/**
 * While requests wait, the slowest completed one would understate the delay.
 * @param {string} when
 * @param {Period} period
 */
function Requests(when, { requests, failures, waiting, longestMillis }) {
  const delay = waiting ? `${number(waiting)} waiting` : `slowest ${duration(longestMillis)}`;
  return h("span", { class: ["demo-requests", { "has-failures": failures > 0 }] },
    requests + waiting ? prose(`${when}: ${number(failures)} of ${count(requests + waiting, "request")} failed, ${delay}. `) : []);
}

/**
 * A screen reader announces the steps, but not the figures that keep changing.
 * @param {Status} status
 */
function Outcome({ effect, peers, periods }) {
  const steps = effect ? stepsOf(effect) : [];
  const witnesses = peers.some(({ name, state }) => name !== effect?.peer && state === "running");
  const pendingMillis = effect?.awaitsDeparture && witnesses ? effect.elapsedMillis : undefined;
  const first = (effect && ACTIONS[effect.action].during) ?? "So far";
  return h("div", { class: "demo-outcome", "aria-live": "polite" }, periods.map((period, i) => h("div", { key: i, class: "demo-period" }, [
    steps[i] ? Timeline(steps[i], i ? undefined : pendingMillis) : null,
    h("p", { "aria-live": "off" }, [
      Requests(i ? "Since then" : first, period),
      effect && !i ? h(MemberLink, { name: effect.peer, "aria-label": `See the evidence on ${effect.peer}` }, () => "See the evidence") : null,
    ]),
  ])));
}

/**
 * @param {Peer} peer
 * @param {boolean} chosen
 * @param {() => void} choose
 */
const Tile = ({ name, state, keys, singleton, leftMillis }, chosen, choose) => h("button", {
  key: name,
  type: "button",
  class: ["button", "demo-peer", `tone-${TONES[state]}`],
  "data-peer": name,
  "aria-pressed": chosen,
  onClick: choose,
}, [
  h("span", { class: "demo-name" }, [
    h(Mark, { shape: TONES[state] }),
    h("strong", name),
    singleton ? h("span", { class: "demo-singleton" }, "billing") : null,
  ]),
  h("span", { class: "demo-load" }, [
    h("span", { class: "demo-state" }, state === "running" ? count(keys.length, "cart") : leftMillis == null ? state : `${state}, ${Math.ceil(leftMillis / 1000)} s`),
    // A square is created when its cart arrives, which starts its animation.
    h("span", { class: "demo-keys", "aria-hidden": "true" }, keys.map((key) => h("i", { key, title: key, "data-key": key }))),
  ]),
]);

const Controls = {
  setup() {
    const status = shallowRef(/** @type {Status | null} */ (null));
    const choice = shallowRef("");
    const problem = shallowRef("");
    const running = shallowRef(false);
    let acted = "";
    let asked = 0;
    let shown = 0;
    let loading = false;
    let timer = 0;

    /**
     * A slow refresh must not undo the result of a later action.
     * @param {Promise<Status>} request
     */
    async function show(request) {
      const mine = ++asked;
      const next = await request;
      if (mine > shown) {
        shown = mine;
        status.value = next;
      }
    }

    async function load() {
      if (!loading && !document.hidden) {
        loading = true;
        await show(readFrom(ANY_MEMBER, "demo").then((response) => response.json())).catch(() => { status.value = null; }); // the page reports the lost connection
        loading = false;
      }
    }

    /**
     * @param {Action} action
     * @param {string} peer
     */
    async function run(action, peer) {
      problem.value = "";
      running.value = true;
      // The buttons follow the suggestion again. While it names no peer, they stay with the broken one.
      choice.value = "";
      acted = action === "add" ? "" : peer;
      await show(post(`demo/${action}`, { peer }, ANY_MEMBER)).catch((/** @type {Error} */ failure) => { problem.value = explained(failure); });
      running.value = false;
    }

    onMounted(() => {
      timer = setInterval(load, REFRESH_MILLIS);
      askSession();
      load();
    });
    onUnmounted(() => clearInterval(timer));

    /** @param {Status} current */
    function Panel(current) {
      const { peers, suggestion, canAdd } = current;
      const broken = peers.find(({ name, state }) => name === acted && state !== "running");
      const chosen = peers.find(({ name }) => name === (choice.value || suggestion.peer || broken?.name)) ?? peers[0];
      const refusal = refusalOf({ forOwner: false });

      /** @type {Partial<Record<Action, string>>} */
      const objects = { crash: ` ${chosen.name}`, add: " a peer" };

      /** @type {(action: Action, possible: boolean) => Vue.Node} */
      const Button = (action, possible) => h("button", {
        key: action,
        type: "button",
        class: ["button", `demo-${action}`, { danger: action === "crash" }],
        // A disabled button would lose the keyboard's focus.
        "aria-disabled": !possible || refusal !== "" || running.value,
        onClick: () => possible && !refusal && !running.value && run(action, chosen.name),
      }, h("span", [ACTIONS[action].label, h("span", { class: "demo-object" }, objects[action])]));

      const trouble = problem.value || (chosen.problem && `${chosen.name}: ${chosen.problem}`);
      return h("section", { class: "demo", "aria-label": "Demo controls" }, [
        h("div", { class: "demo-head" }, [
          h("p", { class: "demo-suggestion" }, [h("strong", "Try it: "), prose(refusal || suggestion.text)]),
          h("div", { ...PRESSED_ONCE, class: "demo-actions", role: "group", "aria-label": `Actions on ${chosen.name}` }, [
            ...OF_A_PEER.map((action) => Button(action, chosen.actions.includes(action))),
            Button("add", canAdd),
          ]),
        ]),
        h("div", { class: "demo-peers", role: "group", "aria-label": "Peer to act on" },
          peers.map((peer) => Tile(peer, peer === chosen, () => { choice.value = peer.name; }))),
        trouble ? h("p", { class: "notice", role: "alert" }, trouble) : null,
        running.value ? h(Overdue) : null,
        Outcome(current),
      ]);
    }

    return () => status.value?.peers.length ? Panel(status.value) : null;
  },
};

/** Only the demo's server adds this element to the page. */
const inDemo = document.querySelector('meta[name="gossip-demo"]') != null;

export const Demo = () => inDemo ? h(Controls) : null;
