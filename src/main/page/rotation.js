// @ts-nocheck
// A new key for the group: all learn it, all use it, all forget the old ones; each step shows who obeyed.
import { computed, h, onMounted, reactive } from "./lib/vue.js";
import { copied } from "./clipboard.js";
import { cluster } from "./cluster.js";
import { closeDialog } from "./dialog.js";
import { Text } from "./fields.js";
import { Mark } from "./marks.js";
import { get, post } from "./requests.js";

const KEY_BYTES = [16, 24, 32];
const STEPS = [
  { op: "install", title: "Install the new key", verb: "Install" },
  { op: "use", title: "Activate the new key", verb: "Activate" },
  { op: "remove", title: "Remove the old keys", verb: "Remove" },
];
const EFFECTS = {
  install: (n) => `All ${n} members will accept traffic encrypted with the new key. They keep sending with the current key, so no member loses contact.`,
  use: (n) => `All ${n} members will encrypt with the new key. A member that has not installed it loses contact with the cluster.`,
  remove: (n, old) => `All ${n} members will remove ${old === 1 ? "the old key" : `the ${old} old keys`}. A member that still uses an old key loses contact and cannot rejoin with it.`,
};

const short = (key) => `${key.slice(0, 8)}…`;

function newKey() {
  return btoa(String.fromCharCode(...crypto.getRandomValues(new Uint8Array(32))));
}

function wrongKey(key, keys) {
  try {
    return keys.includes(key) ? "This key is already installed." : KEY_BYTES.includes(atob(key).length) ? "" : "The key must be 16, 24 or 32 bytes long.";
  } catch {
    return "The key must be Base64-encoded.";
  }
}

function stateOf() {
  return reactive({ listed: null, problem: "", key: "", at: 0, busy: false, wrong: "", done: [null, null, null], old: [], anyway: false, copied: false });
}

const whole = (answer) => answer && answer.members > 0 && answer.obeyed === answer.members;

async function list(state) {
  state.problem = "";
  try {
    state.listed = await get("keys");
    state.old = Object.keys(state.listed.keys);
  } catch (failure) {
    state.problem = failure.message;
  }
}

/** Several old keys are removed one after the other; the worst coverage counts. */
async function run(state) {
  const { op } = STEPS[state.at];
  state.wrong = op === "install" ? wrongKey(state.key.trim(), state.old) : "";
  if (state.wrong) {
    return;
  }
  state.busy = true;
  try {
    for (const key of op === "remove" ? state.old : [state.key.trim()]) {
      const answer = await post(`keys/${op}`, { key });
      const before = op === "remove" && key !== state.old[0] ? state.done[state.at] : null;
      state.done[state.at] = before && before.obeyed < answer.obeyed ? before : answer;
    }
    state.anyway = false;
    state.at += whole(state.done[state.at]) ? 1 : 0;
  } catch (failure) {
    state.wrong = failure.message;
  }
  state.busy = false;
}

function Coverage({ members, obeyed, errors }) {
  const said = Object.entries(errors);
  const silent = members - obeyed - said.length;
  return h("div", { class: "coverage" }, [
    h("p", { class: `tone-${obeyed === members ? "alive" : "failed"}` }, [
      h(Mark, { shape: obeyed === members ? "alive" : "failed" }), h("strong", `${obeyed} of ${members}`), " members confirmed"]),
    h("div", { class: "bar", "aria-hidden": "true" }, [
      h("span", { class: "share tone-alive", style: { flexGrow: obeyed } }),
      obeyed < members ? h("span", { class: "rest", style: { flexGrow: members - obeyed } }) : null]),
    said.length ? h("ul", said.map(([name, error]) => h("li", { key: name }, [h("strong", name), `: ${error}`]))) : null,
    silent > 0 ? h("p", { class: "help" }, `${silent} did not respond in time and may have applied the change. It is safe to retry.`) : null,
  ]);
}

function Current(state, step) {
  const answer = state.done[state.at];
  const partial = answer && !whole(answer);
  const n = state.listed.members || cluster.counts.alive;
  return h("div", { class: "step-body" }, [
    step.op === "install" ? h("div", { class: "with-button" }, [
      Text(state, "key", "New key", { class: "code", help: "16, 24 or 32 bytes, Base64-encoded. Save this key: peers that start later need it." }),
      h("button", { type: "button", class: "plain", onClick: () => { state.key = newKey(); } }, "Generate"),
    ]) : null,
    h("p", EFFECTS[step.op](n, state.old.length)),
    answer ? Coverage(answer) : null,
    h("p", { class: "wrong", role: "alert" }, state.wrong),
    state.busy ? h("progress", { "aria-label": "Waiting for the members" }) : h("div", { class: "step-buttons" }, [
      h("button", { type: "button", class: ["go", { danger: step.op === "remove" }], onClick: () => run(state) }, partial ? "Retry" : `${step.verb} on ${n} members`),
      partial ? h("button", { type: "button", class: "plain", onClick: () => { state.at += 1; } }, "Continue anyway") : null,
    ]),
  ]);
}

function Step(state, step, i) {
  const kind = i < state.at ? "past" : i === state.at ? "current" : "coming";
  return h("li", { key: step.op, class: `step is-${kind}`, "aria-current": kind === "current" ? "step" : null }, [
    h("h3", step.title),
    kind === "past" && state.done[i] ? Coverage(state.done[i]) : null,
    kind === "current" ? Current(state, step) : null,
  ]);
}

function Held({ keys, members }) {
  return h("ul", { class: "held" }, Object.entries(keys).map(([key, n]) => h("li", { key }, [h("code", { title: key }, short(key)), ` installed on ${n} of ${members} members`])));
}

/** From the first step on until the dialog is closed: nobody can read it here any more after that. */
function NewKey(state) {
  const key = state.key.trim();
  const copy = async () => { state.copied = await copied(key); };
  return h("div", { class: "new-key" }, [
    h("p", "Add the new key to the configuration of peers that start later:"),
    h("pre", { class: "command" }, h("code", key)),
    h("button", { type: "button", class: "plain", onClick: copy }, state.copied ? "Copied" : "Copy"),
  ]);
}

/** Whoever has gone on all the same has left some behind. */
const outcome = (removed) => whole(removed) ? "Key rotation is complete."
  : `${removed.members - removed.obeyed} of ${removed.members} members may still have an old key.`;

/** What cannot be rotated, and why. */
function Nothing({ listed, problem }) {
  const [error] = Object.values(listed?.errors ?? {});
  return h("p", { class: problem ? "wrong" : null, role: "alert" }, problem || (listed
    ? `Encryption is not enabled, so there is no key to rotate.${error ? ` Members reported: ${error}.` : ""}` : "Loading the installed keys…"));
}

export const KeyRotation = {
  setup() {
    const state = stateOf();
    state.key = newKey();
    onMounted(() => list(state));
    const ready = computed(() => state.listed && Object.keys(state.listed.keys).length > 0);
    const finished = () => state.at === STEPS.length;
    return () => h("div", { class: "rotation" }, [
      h("div", { class: "body" }, ready.value ? [
        h("p", { class: "about" }, "To avoid interruptions, let all members confirm each step before you start the next."),
        state.at === 0 ? Held(state.listed) : NewKey(state),
        h("ol", { class: "steps" }, STEPS.map((step, i) => Step(state, step, i))),
        h("p", { class: "finished", role: "status" }, finished() ? outcome(state.done[2]) : ""),
      ] : Nothing(state)),
      h("div", { class: "buttons" }, h("button", { type: "button", class: finished() ? "go" : "secondary", onClick: closeDialog }, finished() ? "Close" : state.at > 0 ? "Stop here" : "Cancel")),
    ]);
  },
};
