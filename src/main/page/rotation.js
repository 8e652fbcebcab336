// @ts-nocheck
// A new key for the group: all learn it, all use it, all forget the old ones; each step shows who obeyed.
import { computed, h, onMounted, reactive, ref, watch } from "./lib/vue.js";
import { copied } from "./clipboard.js";
import { cluster } from "./cluster.js";
import { Unreachable } from "./delivery.js";
import { closeDialog } from "./dialog.js";
import { Text } from "./fields.js";
import { count } from "./figures.js";
import { Mark } from "./marks.js";
import { explained, Overdue } from "./outcome.js";
import { get, post } from "./requests.js";

const KEY_BYTES = [16, 24, 32];
const STEPS = [
  { op: "install", title: "Install the new key", verb: "Install" },
  { op: "use", title: "Activate the new key", verb: "Activate" },
  { op: "remove", title: "Remove the old keys", verb: "Remove" },
];
const all = (n) => n === 1 ? "One member" : `All ${n} members`;
const EFFECTS = {
  install: (n) => `${all(n)} will accept traffic encrypted with the new key. The current key stays active, so no member loses contact.`,
  use: (n) => `${all(n)} will encrypt with the new key. A member that has not installed it loses contact with the cluster.`,
  remove: (n, old) => `${all(n)} will remove ${old === 1 ? "the old key" : `the ${old} old keys`}. A member that still uses an old key loses contact and cannot rejoin with it.`,
};

const short = (key) => `${key.slice(0, 8)}…`;

function newKey() {
  return btoa(String.fromCharCode(...crypto.getRandomValues(new Uint8Array(32))));
}

function wrongKey(key) {
  try {
    return KEY_BYTES.includes(atob(key).length) ? "" : "The key must be 16, 24 or 32 bytes long.";
  } catch {
    return "The key must be Base64-encoded.";
  }
}

/** `refused` is whether the server has refused the current step, and `forced` the last refusal that the user has overridden. */
function stateOf() {
  return reactive({ listed: null, problem: "", key: "", at: 0, busy: false, wrong: "", done: [null, null, null], refused: false, forced: "", copied: false });
}

const whole = (answer) => answer && answer.members > 0 && answer.obeyed === answer.members;

const oldKeys = ({ listed, key }) => Object.keys(listed.keys).filter((each) => each !== key.trim());

async function list(state) {
  state.problem = "";
  try {
    state.listed = await get("keys");
  } catch (failure) {
    state.problem = failure.message;
  }
}

/** Without old keys, there is nothing to remove. */
function goTo(state, at) {
  Object.assign(state, { at: STEPS[at]?.op === "remove" && !oldKeys(state).length ? STEPS.length : at, wrong: "", refused: false });
}

/** Continues an interrupted rotation with the first step that some member lacks. */
function resume(state, key) {
  const { keys, primary, members } = state.listed;
  state.key = key;
  goTo(state, keys[key] < members ? 0 : primary?.[key] === members ? 2 : 1);
}

/** A member that has returned or restarted may have other keys. */
function repeat(state) {
  Object.assign(state, { listed: null, done: [null, null, null] });
  goTo(state, 0);
  list(state);
}

/** Several old keys are removed one after the other; the worst coverage counts. */
async function run(state, force = false) {
  const { op } = STEPS[state.at];
  state.forced = force ? state.wrong : state.forced;
  state.wrong = wrongKey(state.key.trim());
  if (state.wrong) {
    return;
  }
  Object.assign(state, { busy: true, refused: false });
  try {
    let worst = null;
    for (const key of op === "remove" ? oldKeys(state) : [state.key.trim()]) {
      const answer = await post(`keys/${op}`, force ? { key, force } : { key });
      worst = worst && worst.obeyed < answer.obeyed ? worst : answer;
      state.done[state.at] = worst;
    }
    goTo(state, state.at + (whole(worst) ? 1 : 0));
  } catch (failure) {
    state.wrong = explained(failure);
    state.refused = op !== "install" && failure.status === 409 && !(failure instanceof Unreachable);
  }
  state.busy = false;
}

const Plain = (label, onClick, more = {}) => h("button", { type: "button", class: "plain", onClick, ...more }, label);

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
  const submit = (event) => {
    event.preventDefault();
    state.busy || run(state);
  };
  return h("form", { class: "step-body", onSubmit: submit }, [
    step.op === "install" ? h("div", { class: "with-button" }, [
      Text(state, "key", "New key", { class: "code", readonly: state.busy, help: "16, 24 or 32 bytes, Base64-encoded. Save this key: peers that start later need it." }),
      Plain("Generate", () => { state.key = newKey(); }, { disabled: state.busy }),
    ]) : null,
    h("p", EFFECTS[step.op](n, oldKeys(state).length)),
    answer ? Coverage(answer) : null,
    h("p", { class: "wrong", role: "alert" }, state.wrong),
    state.busy ? h("div", [h("progress", { "aria-label": "Waiting for the members" }), h(Overdue)]) : h("div", { class: "step-buttons" }, [
      h("button", { type: "submit", class: ["go", { danger: step.op === "remove" }] }, partial || state.refused ? "Retry" : `${step.verb} on ${count(n, "member")}`),
      state.refused ? [Plain("Repeat from the install step", () => repeat(state)), Plain("Force this step", () => run(state, true), { class: "plain danger" })]
        : partial ? Plain("Continue anyway", () => goTo(state, state.at + 1)) : null,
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

/** More than one key means that a rotation may have been interrupted. */
function Held(state) {
  const { keys, members, primary, warnings } = state.listed;
  const resumable = Object.keys(keys).length > 1 && !state.busy;
  return [
    h("ul", { class: "held" }, Object.entries(keys).map(([key, n]) => h("li", { key }, [
      h("code", { title: key }, short(key)), ` installed on ${n} of ${count(members, "member")}`,
      primary?.[key] ? [", ", h("strong", `active on ${primary[key]}`)] : null,
      resumable ? Plain("Continue with this key", () => resume(state, key), { "aria-label": `Continue with this key: ${short(key)}` }) : null,
    ]))),
    warnings?.map((warning) => h("p", { class: "notice", key: warning }, warning)),
  ];
}

/** From the first step on until the dialog is closed: nobody can read it here any more after that. */
function NewKey(state) {
  const key = state.key.trim();
  const copy = async () => { state.copied = await copied(key); };
  return h("div", { class: "new-key" }, [
    h("p", "After the rotation, put the new key into the configuration of new members:"),
    h("pre", { class: "command" }, h("code", key)),
    h("button", { type: "button", class: "plain", onClick: copy }, state.copied ? "Copied" : "Copy"),
  ]);
}

function outcome({ done: [, , removed], forced }) {
  const remaining = removed && !whole(removed) ? `${removed.members - removed.obeyed} of ${removed.members} members may still have an old key.` : "";
  const risk = forced ? `The rotation has ended, and some members may be locked out. You have overridden this refusal: ${forced}` : "";
  return `${remaining} ${risk}`.trim() || "Key rotation is complete.";
}

/** Each step replaces the focused control. The focus never moves to the button that removes keys. */
function focus(root, { at, busy }) {
  const wanted = busy ? null : root.querySelector(at === 0 ? "#field-key" : ".step-buttons .go:not(.danger)");
  (wanted ?? root.querySelector(".buttons button")).focus();
}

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
    const root = ref(null);
    watch(() => [ready.value, state.at, state.busy], () => focus(root.value, state), { flush: "post" });
    return () => h("div", { class: "rotation", ref: root }, [
      h("div", { class: "body" }, ready.value ? [
        h("p", { class: "about" }, "To avoid interruptions, let all members confirm each step before you start the next."),
        state.at === 0 ? Held(state) : NewKey(state),
        h("ol", { class: "steps" }, STEPS.map((step, i) => Step(state, step, i))),
        h("p", { class: "finished", role: "status" }, finished() ? outcome(state) : ""),
      ] : Nothing(state)),
      h("div", { class: "buttons" }, h("button", { type: "button", class: finished() ? "go" : "secondary", onClick: closeDialog }, finished() ? "Close" : state.at > 0 || state.busy ? "Stop here" : "Cancel")),
    ]);
  },
};
