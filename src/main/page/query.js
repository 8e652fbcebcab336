// @ts-nocheck
// A question to the group: its answers are shown as they come.
import { h, onUnmounted, ref } from "./lib/vue.js";
import { bytesOf, counted, living } from "./actions.js";
import { members } from "./cluster.js";
import { Choose, Lines, Text } from "./fields.js";
import { DONE } from "./outcome.js";
import { postAndHear } from "./requests.js";
import { base64, textOf } from "./session.js";

const WAITS = [[500, "0.5 seconds"], [2000, "2 seconds"], [5000, "5 seconds"], [15_000, "15 seconds"], [50_000, "50 seconds"]];

const Name = (name) => h("strong", h("bdi", name));
const P = (...content) => h("p", content);

export const Query = {
  id: "query",
  label: "Send a query",
  about: "Send a request to members and collect their applications' responses.",
  start: () => ({ name: "", payload: "", to: "", millis: 2000 }),
  fields: (values) => [
    Text(values, "name", "Name", { placeholder: "load" }),
    Lines(values, "payload", "Payload", { rows: 2, help: "Optional." }),
    h("div", { class: "two", key: "two" }, [
      Choose(values, "to", "Recipients", [["", "All members"], ...[...members.value.values()].filter((member) => member.state === "alive" || member.name === values.to).map((member) => [member.name, member.name]).sort()]),
      Choose(values, "millis", "Timeout", WAITS),
    ]),
  ],
  check: ({ name }) => name.trim() ? "" : "Enter a query name.",
  effect: ({ name, payload, to, millis }) => [
    P("The query ", Name(name.trim()), " will be sent to ", to ? Name(to) : counted(living(), "member"), payload ? ` with a payload of ${counted(bytesOf(payload), "byte")}.` : "."),
    P(`Each recipient runs its handler for this query. Responses that arrive within ${WAITS.find(([value]) => value === Number(millis))[1]} are shown here.`),
  ],
  verb: "Send query",
  run: (values) => {
    const { name, payload, to, millis } = values;
    Object.assign(values, { acks: [], responses: [], until: performance.now() + Number(millis), asked: to ? 1 : living() });
    return postAndHear("query", {
      name: name.trim(), payload: base64(payload), timeoutMillis: Number(millis), ...to ? { filters: { nodes: [to] } } : {},
    }, (event, body) => {
      if (event === "ack") {
        values.acks.push(body.from);
      } else {
        values.responses.push(body);
      }
    });
  },
  soFar: (values) => [h(Remaining, { until: values.until, millis: Number(values.millis) }), SoFar(values), Table(values.responses)],
  expectedMillis: ({ millis }) => Number(millis),
  outcome: ({ responses }) => responses.length ? DONE : { text: "No responses", tone: "suspect" },
  result: Answers,
};

/** How much of the time is left, without a word to who only listens. */
const Remaining = {
  props: ["until", "millis"],
  setup(props) {
    const left = ref(props.millis);
    const timer = setInterval(() => { left.value = Math.max(0, props.until - performance.now()); }, 100);
    onUnmounted(() => clearInterval(timer));
    return () => h("div", { class: "remaining" }, [
      h("progress", { "aria-label": "Elapsed time", max: props.millis, value: props.millis - left.value }),
      h("span", { role: "timer" }, `${(left.value / 1000).toFixed(1)} s left`),
    ]);
  },
};

const SoFar = ({ acks, responses, asked }) => P(`${acks.length} of ${counted(asked, "member")} acknowledged, `,
  h("strong", responses.length === 0 ? "no responses yet" : counted(responses.length, "response")), responses.length ? " so far." : ".");

const Table = (responses) => responses.length ? h("div", { class: "scroll" }, h("table", { class: "plain-table answers" }, [
  h("thead", h("tr", [h("th", { scope: "col" }, "From"), h("th", { scope: "col" }, "Response")])),
  h("tbody", [...responses].sort((a, b) => a.from < b.from ? -1 : 1).map(({ from, payload }) => h("tr", { key: from }, [
    h("th", { scope: "row" }, from), h("td", h("code", textOf(payload)))]))),
])) : null;

function Answers({ name }, { acks, responses }) {
  const silent = acks.filter((from) => !responses.some((response) => response.from === from)).sort();
  return [
    P(responses.length ? `${counted(responses.length, "response")} to ` : "No responses to ", Name(name.trim()), `; ${counted(acks.length, "member")} acknowledged it.`),
    Table(responses),
    silent.length ? h("p", { class: "help" }, `Acknowledged but did not respond: ${silent.join(", ")}.`) : null,
  ];
}
