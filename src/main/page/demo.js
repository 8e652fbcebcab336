// The controls of `gossip demo`, and what its peers measured after the last action. Other dashboards show nothing.
import { h, onMounted, onUnmounted, shallowRef } from "./lib/vue.js";
import { get } from "./feed.js";
import { count, number } from "./figures.js";
import { MemberLink } from "./links.js";
import { Mark } from "./marks.js";
import { askSession, post, refusalOf } from "./session.js";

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
 * @property {number} [aliveMillis] from its return until all other peers saw it as alive
 * @property {number} keys
 * @property {number} [keysMillis]
 * @property {string} [singletonPeer]
 * @property {number} [singletonMillis]
 */

/**
 * @typedef {object} Status
 * @property {Peer[]} peers
 * @property {boolean} canAdd
 * @property {{ text: string, peer?: string }} suggestion
 * @property {number} requests since the last action
 * @property {number} failures
 * @property {number} waiting requests that have had no response for some time
 * @property {number} longestMillis of the requests that have ended
 * @property {Effect} [effect]
 */

const REFRESH_MILLIS = 400;

/** @type {Record<Action, { label: string, done: string, returned: string }>} */
const ACTIONS = {
  crash: { label: "Crash", done: "crashed", returned: "" },
  pause: { label: "Pause", done: "was paused", returned: "it resumed" },
  cut: { label: "Cut off", done: "was cut off", returned: "it was reconnected" },
  restart: { label: "Restart", done: "was restarted", returned: "its start" },
  add: { label: "Add a peer", done: "was added", returned: "its start" },
};

/** @type {Action[]} */
const OF_A_PEER = ["crash", "pause", "cut", "restart"];

/** @type {Record<PeerState, string>} */
const TONES = { starting: "leaving", running: "alive", paused: "suspect", "cut off": "suspect", crashed: "failed", restarting: "leaving" };

/** @param {number} millis */
const duration = (millis) => millis < 1000 ? `${millis} ms` : `${(millis / 1000).toFixed(1)} s`;

/** @param {number} millis */
const Measured = (millis) => h("strong", duration(millis));

/**
 * The measurements that are complete. They change rarely, so a screen reader can announce them.
 * @param {Effect} effect
 */
function results({ action, peer, goneMillis, aliveMillis, keys, keysMillis, singletonPeer, singletonMillis }) {
  return [
    [h("strong", peer), ` ${ACTIONS[action].done}. `],
    goneMillis == null ? [] : [action === "restart" ? "Its leave was known to all after " : "Known to all after ", Measured(goneMillis), ". "],
    keysMillis == null ? [] : [`Other peers served its ${count(keys, "cart")} within `, Measured(keysMillis), ". "],
    singletonMillis == null ? [] : [`The singleton billing started on ${singletonPeer} after `, Measured(singletonMillis), ". "],
    aliveMillis == null ? [] : ["Alive to all ", Measured(aliveMillis), ` after ${ACTIONS[action].returned}. `],
  ].flat();
}

/**
 * While requests wait, the slowest completed one would understate the delay.
 * @param {Status} status
 */
function requestsText({ effect, requests, failures, waiting, longestMillis }) {
  const delay = waiting ? `${number(waiting)} ${waiting === 1 ? "is" : "are"} waiting` : `the slowest took ${duration(longestMillis)}`;
  return requests + waiting ? `${effect ? "Since then" : "So far"}, ${number(failures)} of ${count(requests + waiting, "cart request")} failed, and ${delay}. ` : "";
}

/** @param {Status} status */
function Outcome(status) {
  const { effect, peers, failures } = status;
  const witnesses = peers.some(({ name, state }) => name !== effect?.peer && state === "running");
  return h("p", { class: "demo-outcome" }, [
    h("span", { role: "status" }, effect ? results(effect) : []),
    effect?.awaitsDeparture && witnesses ? `Not yet known to all after ${duration(effect.elapsedMillis)}. ` : null,
    h("span", { class: ["demo-requests", { "has-failures": failures > 0 }] }, requestsText(status)),
    effect ? h(MemberLink, { name: effect.peer, "aria-label": `See the evidence on ${effect.peer}` }, () => "See the evidence") : null,
  ]);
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
        await show(get("demo")).catch(() => { status.value = null; }); // the page reports the lost connection
        loading = false;
      }
    }

    /**
     * @param {Action} action
     * @param {string} peer
     */
    async function run(action, peer) {
      problem.value = "";
      // The buttons follow the suggestion again. While it names no peer, they stay with the broken one.
      choice.value = "";
      acted = action === "add" ? "" : peer;
      await show(post(`demo/${action}`, { peer })).catch((/** @type {Error} */ failure) => { problem.value = failure.message; });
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

      /** @type {(action: Action, possible: boolean) => Vue.Node} */
      const Button = (action, possible) => h("button", {
        key: action,
        type: "button",
        class: ["button", `demo-${action}`, { danger: action === "crash" }],
        // A disabled button would lose the keyboard's focus.
        "aria-disabled": !possible || refusal !== "",
        onClick: () => possible && !refusal && run(action, chosen.name),
      }, action === "crash" ? `Crash ${chosen.name}` : ACTIONS[action].label);

      const trouble = problem.value || (chosen.problem && `${chosen.name}: ${chosen.problem}`);
      return h("section", { class: "demo", "aria-label": "Demo controls" }, [
        h("div", { class: "demo-head" }, [
          h("p", { class: "demo-suggestion" }, [h("strong", "Try it: "), refusal || suggestion.text]),
          h("div", { class: "demo-actions", role: "group", "aria-label": `Actions on ${chosen.name}` }, [
            ...OF_A_PEER.map((action) => Button(action, chosen.actions.includes(action))),
            Button("add", canAdd),
          ]),
        ]),
        h("div", { class: "demo-peers", role: "group", "aria-label": "Peer to act on" },
          peers.map((peer) => Tile(peer, peer === chosen, () => { choice.value = peer.name; }))),
        trouble ? h("p", { class: "notice", role: "alert" }, trouble) : null,
        Outcome(current),
      ]);
    }

    return () => status.value?.peers.length ? Panel(status.value) : null;
  },
};

/** Only the demo's server adds this element to the page. */
const inDemo = document.querySelector('meta[name="gossip-demo"]') != null;

export const Demo = () => inDemo ? h(Controls) : null;
