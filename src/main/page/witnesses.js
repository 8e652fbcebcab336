// What other members know of one: asked for when somebody opens it, and told as their words.
import { h, onUnmounted, shallowRef, watch } from "./lib/vue.js";
import { causeIn } from "./causes.js";
import { members } from "./cluster.js";
import { MemberLink, Names } from "./links.js";
import { Mark } from "./marks.js";
import { prose } from "./prose.js";
import { getOfMember } from "./requests.js";
import { sentence } from "./signals.js";
import { exact, peerNow, shortTime, timeOfDay } from "./time.js";

/** @typedef {(attempts: Attempt[]) => Vue.Node} DrawAttempts */

const VERBS = { alive: "reports it as alive", suspect: "reports it as suspect", leaving: "reports it as leaving", left: "reports it as left", failed: "reports it as failed" };

/**
 * @param {Api.WhyOthers["answers"][number]} answer
 * @param {DrawAttempts} Attempts
 */
const Word = ({ from, state, since, reason, evidence }, Attempts) => h("li", { key: from, class: "event", "data-from": from }, [
  h(Mark, { shape: state }),
  h("div", { class: "what" }, [
    h("strong", h(MemberLink, { name: from })), ` ${VERBS[state]}`,
    reason ? h("div", { class: "reason" }, prose(reason)) : null,
    evidence?.attempts?.length ? Attempts(evidence.attempts) : null,
  ]),
  h("span", { class: "when", title: `${exact(since)}, by the reporting member's clock` }, `since ${shortTime(since)}`),
]);

/**
 * What their attempts say together, of one that failed: this peer may not have tried itself.
 *
 * @param {Api.WhyOthers["answers"]} answers
 */
function Conclusion(answers) {
  const attempts = answers.filter(({ state }) => state === "failed").flatMap(({ evidence }) => evidence?.attempts ?? []);
  if (!attempts.length) {
    return null;
  }
  const { cause, next } = causeIn(attempts);
  return h("p", { class: "next" }, [h("span", { class: "arrow", "aria-hidden": "true" }, "→"), `${sentence(cause)} ${next[0]}`]);
}

/**
 * @param {Api.WhyOthers} told
 * @param {DrawAttempts} Attempts
 */
function Told({ name, answers, silent }, Attempts) {
  return [
    members.value.get(name)?.state === "failed" ? Conclusion(answers) : null,
    answers.length ? h("ol", { class: "log", "aria-label": "Reports from other members" }, answers.map((each) => Word(each, Attempts))) : null,
    silent.length ? h("p", { class: "found" }, [h(Names, { names: silent }), " did not respond."]) : null,
    answers.length || silent.length ? null : h("p", { class: "found" }, "There are no other members to query."),
  ];
}

/** `attempts` draws a list of attempts to reach the member. */
export const Witnesses = {
  props: ["name", "attempts"],
  /** @param {{ name: string, attempts: DrawAttempts }} props */
  setup(props) {
    const told = shallowRef(/** @type {Api.WhyOthers | { problem: string } | null} */ (null));
    let answeredAt = 0;
    let open = false;
    let closed = false;
    async function ask() {
      const answer = await getOfMember(props.name, "why/others").catch((problem) => ({ problem: problem.message }));
      if (!closed) {
        answeredAt = peerNow();
        told.value = answer;
      }
    }
    watch(() => members.value.get(props.name)?.state, () => open && ask());
    onUnmounted(() => { closed = true; });
    return () => h("details", { class: "witnesses", onToggle: (/** @type {Event} */ event) => { open = /** @type {HTMLDetailsElement} */ (event.target).open; told.value = null; open && ask(); } }, [
      h("summary", "Reports from other members"),
      !told.value ? h("p", { class: "found" }, "Querying members…") : "problem" in told.value ? h("p", { class: "found" }, told.value.problem)
        : [Told(told.value, props.attempts), h("p", { class: "footnote" }, `Queried at ${timeOfDay(answeredAt)}.`)],
    ]);
  },
};
