// @ts-nocheck
// One action at a time: what it needs, what it will do, and what came of it.
import { h, nextTick, onMounted, onUnmounted, reactive, ref, shallowReactive, watch } from "./lib/vue.js";
import { self } from "./cluster.js";
import { dataState } from "./freshness.js";
import { Login, Unlock } from "./login.js";
import { PRESSED_ONCE } from "./once.js";
import { DONE, explained, Heading, outcomeOf, Overdue } from "./outcome.js";
import { askSession, locked, session } from "./session.js";

/** `step`: form, confirm, busy, done or failed. */
const open = shallowReactive({ action: null, values: null, member: "", step: "", answer: null, failure: null, wrong: "" });

/** The member that the open dialog names. It stays the same if the page moves to another. */
export const actingMember = () => (open.action && open.member) || self.value?.name;

const moved = () => open.action.closes || actingMember() === self.value?.name ? ""
  : `This action is for ${open.member}, but the page now shows ${self.value?.name}. Nothing was sent. Close this dialog, and choose the action again.`;

/** Opens an action; `given` are the values that are known, such as the member. */
export function act(action, given = {}) {
  if (action !== Unlock && locked()) {
    act(Unlock, { next: () => act(action, given) });
    return;
  }
  Object.assign(open, { action, values: reactive({ ...action.start?.(given), ...given }), member: self.value?.name, answer: null, failure: null, wrong: "" });
  open.step = action.fields ? "form" : "confirm";
  askSession();
}

export function closeDialog() {
  open.action = null;
}

async function run() {
  const { action, values } = open;
  open.step = "busy";
  let step = "done";
  let outcome = {};
  try {
    if (moved()) {
      throw new Error(moved());
    }
    outcome = { answer: await action.run(values) };
  } catch (failure) {
    step = action.closes ? "form" : "failed"; // a wrong password is put right where it stands
    outcome = action.closes ? { wrong: failure.message } : { failure };
  }
  if (open.action === action && open.values === values) {
    Object.assign(open, outcome, { step });
    if (step === "done" && action.closes) {
      closeDialog();
      values.next?.();
    }
  }
}

function submit(event) {
  event.preventDefault();
  const { action, values, step } = open;
  if (step !== "form" && step !== "confirm") {
    return;
  }
  open.wrong = step === "form" ? action.check?.(values) ?? "" : "";
  if (!open.wrong) {
    if (action.fields && action.effect && step === "form") {
      open.step = "confirm";
    } else {
      run();
    }
  }
}

const Button = (label, onClick, more = {}) => h("button", { type: "button", class: "secondary", onClick, ...more }, label);
const Go = (label, danger) => h("button", { type: "submit", class: ["go", { danger }] }, label);
const textOf = (given, values) => typeof given === "function" ? given(values) : given;

/** What everyone should know before they say yes. */
function Doubts() {
  if (moved()) {
    return h("p", { class: "doubt" }, moved());
  }
  if (!session.allowed && session.known) {
    return h("p", { class: "doubt" }, session.reason);
  }
  return ["live", "connecting"].includes(dataState.value) ? null
    : h("p", { class: "doubt" }, `The dashboard is not showing live data, so the cluster may have changed.`);
}

function Body({ action, values, step, answer, failure, wrong }) {
  switch (step) {
    case "form":
      return [
        h("p", { class: "about" }, textOf(action.about, values)),
        action.fields(values),
        h("p", { class: "wrong", role: "alert" }, wrong),
      ];
    case "confirm":
      return [h("div", { class: ["effect", { danger: action.danger }], id: "effect" }, textOf(action.effect, values)), Doubts()];
    case "busy":
      return [
        action.soFar ? h("div", { class: "busy" }, action.soFar(values)) : h("div", { class: "busy", role: "status" }, [h("p", textOf(action.waiting, values) ?? "Waiting for a response…"), h("progress", { "aria-label": "Waiting" })]),
        h(Overdue, { expectedMillis: action.expectedMillis?.(values) }),
      ];
    case "done":
      return h("div", { class: "result", role: "status" }, [
        Heading(action.outcome?.(answer) ?? DONE),
        action.result(values, answer),
        answer?.stored === false ? h("p", { class: "doubt" }, "The peer's store cannot write, so a restart may undo this change.") : null,
      ]);
    default:
      return h("div", { class: "result", role: "alert" }, [Heading(outcomeOf(failure)), h("p", explained(failure))]);
  }
}

function Buttons({ action, values, step }) {
  const back = action.fields ? Button("Back", () => { open.step = "form"; }) : Button("Cancel", closeDialog);
  switch (step) {
    case "form":
      return [Button("Cancel", closeDialog), Go(action.effect ? "Continue" : textOf(action.verb, values), false)];
    case "confirm":
      return [back, Go(textOf(action.verb, values), action.danger)];
    case "busy":
      return Button("Close", closeDialog, { title: "The action continues in the background" });
    case "done":
      return Button("Close", closeDialog, { class: "go" });
    default: // logged out meanwhile, perhaps in another tab
      if (locked()) { // the token changes when the peer restarts
        return [Button("Close", closeDialog), Button("Enter the token", () => act(action, values), { class: "go" })];
      }
      return session.login && !session.allowed
        ? [Button("Close", closeDialog), Button("Log in", () => act(Login, { next: () => act(action, values) }), { class: "go" })]
        : [back, Button("Close", closeDialog, { class: "go" })];
  }
}

/** Where the keyboard goes: into the form, and never by itself onto what cannot be taken back. */
function focus(box) {
  const { step, action } = open;
  const wanted = step === "form" ? ".body :is(input, textarea, select, button)"
    : step === "confirm" && action.danger ? ".buttons .secondary" : ".buttons .go, .buttons button";
  const secret = open.wrong ? box.querySelector(".body [type=password]") : null;
  secret?.select();
  (secret ?? box.querySelector(wanted) ?? box.querySelector(".buttons button"))?.focus();
}

/** Neither what was typed nor a key that nobody has written down yet. */
const nothingToLose = ({ action, step }) => !action.component && (step === "done" || !action.fields);

const Box = {
  setup() {
    const dialog = ref(null);
    const before = document.activeElement;
    let beside = false; // where a click began: who selects a text may let go elsewhere
    onMounted(() => {
      dialog.value.showModal();
      focus(dialog.value);
    });
    onUnmounted(() => {
      dialog.value?.close();
      (before?.isConnected ? before : document.querySelector(".actions-button"))?.focus(); // The action may have removed its own button.
    });
    watch(() => open.values, () => { open.wrong = ""; }, { deep: true });
    watch(() => open.step, () => nextTick(() => dialog.value && !open.action?.component && focus(dialog.value)));
    return () => {
      const { action, values, step } = open;
      const title = textOf(action.title ?? action.label, values);
      return h("dialog", {
        ...PRESSED_ONCE,
        ref: dialog,
        class: "act",
        "aria-labelledby": "act-title",
        "aria-describedby": step === "confirm" && !action.component ? "effect" : null,
        onClose: closeDialog,
        onCancel: (event) => { event.preventDefault(); closeDialog(); },
        onPointerdown: (event) => { beside = event.target === dialog.value; },
        onClick: (event) => beside && event.target === dialog.value && nothingToLose(open) && closeDialog(),
      }, h("article", [
        h("h2", { id: "act-title" }, title),
        action.component ? h(action.component, { values }) : h("form", { onSubmit: submit, novalidate: true }, [
          h("div", { class: "body" }, Body(open)),
          h("div", { class: "buttons" }, Buttons(open)),
        ]),
      ]));
    };
  },
};

/** Nothing as long as no action is open. */
export const ActionDialog = { setup: () => () => open.action ? h(Box, { key: open.action.id }) : null };
