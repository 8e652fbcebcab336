// What is known about the outcome of an action.
import { h, onUnmounted, shallowRef } from "./lib/vue.js";
import { Refused } from "./delivery.js";
import { Mark } from "./marks.js";

/** @typedef {{ text: string, tone: string }} Outcome */

export const DONE = { text: "Done", tone: "alive" };
export const PARTLY_DONE = { text: "Partly done", tone: "suspect" };
export const SENT = { text: "Request sent", tone: "leaving" };
export const FAILED = { text: "Action failed", tone: "failed" };
const UNKNOWN = { text: "Outcome unknown", tone: "suspect" };

const OVERDUE_MILLIS = 5000;

/** No response, a proxy that has lost its server, and a timeout. */
const UNCERTAIN_STATUSES = [0, 502, 504];

/** @type {(failure: Error) => Outcome} */
export const outcomeOf = (failure) => failure instanceof Refused && UNCERTAIN_STATUSES.includes(failure.status) ? UNKNOWN : FAILED;

/** @type {(failure: Error) => string} */
export const explained = (failure) => outcomeOf(failure) === UNKNOWN
  ? `${failure.message.replace(/\.$/, "")}. The action may have taken effect, so check before you repeat it.` : failure.message;

/** @param {Outcome} outcome */
export const Heading = ({ text, tone }) => h("p", { class: ["outcome", `tone-${tone}`] }, [h(Mark, { shape: tone }), text]);

/** Shown while an action runs. The request is not aborted, because a paused server performs it when it resumes. */
export const Overdue = {
  props: ["expectedMillis"],
  /** @param {{ expectedMillis?: number }} props */
  setup(props) {
    const overdue = shallowRef(false);
    const timer = setTimeout(() => { overdue.value = true; }, (props.expectedMillis ?? 0) + OVERDUE_MILLIS);
    onUnmounted(() => clearTimeout(timer));
    return () => overdue.value
      ? h("p", { class: "overdue", role: "alert" }, "No response yet, so the outcome is unknown. The action can still take effect, even if you stop waiting.") : null;
  },
};
