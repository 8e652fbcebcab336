// Where a key of a keyed service is, and which keys are busiest. Keys are users' data: only operators see them, and they enter no URL.
import { defineComponent, h, ref, shallowRef, useId } from "./lib/vue.js";
import { count, percent } from "./figures.js";
import { MemberLink, Names } from "./links.js";
import { visible } from "./names.js";
import { Part } from "./parts.js";
import { polled } from "./polling.js";
import { get, post } from "./requests.js";
import { peerNow, timeOfDay } from "./time.js";
import { rateText } from "./traffic.js";

const REFRESH_MILLIS = 6000;

/** @type {Record<string, string>} */
const INSTANCE_STATES = { waiting: "Not loaded yet", loading: "Loading", idle: "Active and idle", busy: "Active and busy", releasing: "Being released" };

/** @param {string} key */
const Key = (key) => h("bdi", { class: "key-text" }, visible(key));

/** @param {{ items: string[] }} silent */
const Silent = ({ items }) => items.length ? ["No response from ", h(Names, { names: items }), ". "] : null;

/** @param {Api.KeyLocation} location */
const Location = ({ key, owner, active, instances, silent }) => [
  h("strong", Key(key)), owner == null ? " has no owner, because all servers are joining or draining. " : [" belongs to ", h(Names, { names: [owner] }), ". "],
  instances.map(({ member, state, waiting }) =>
    [`${INSTANCE_STATES[state] ?? state} on `, h(Names, { names: [member] }), waiting ? `, with ${count(waiting, "waiting request")}. ` : ". "]),
  instances.length ? null : active === false ? "It is not active. " : "It is unknown whether it is active. ",
  Silent(silent),
];

export const KeyLookup = defineComponent({
  props: { service: { type: String, required: true } },
  setup(props) {
    const id = useId();
    const key = ref("");
    const outcome = shallowRef(/** @type {{ location?: Api.KeyLocation, at?: number, text?: string }} */ ({}));
    let asked = 0;

    /** @param {Event} event */
    async function find(event) {
      event.preventDefault();
      const mine = ++asked; // an earlier lookup can take longer than a later one
      outcome.value = { text: key.value ? "Searching…" : "Enter a key." };
      if (key.value) {
        const result = await post("services/locate", { service: props.service, key: key.value })
          .then((location) => ({ location, at: peerNow() }), (failure) => ({ text: visible(failure.message) }));
        outcome.value = mine === asked ? result : outcome.value;
      }
    }

    return () => {
      const { location, at, text } = outcome.value;
      return h("form", { class: "panel lookup", onSubmit: find }, [
        h("div", { class: "toolbar" }, h("h4", h("label", { for: id }, "Where is this key?"))),
        h("div", { class: "entry" }, [
          h("input", {
            id, type: "text", autocomplete: "off", spellcheck: "false", placeholder: "Key", value: key.value,
            onInput: (/** @type {Event} */ event) => { key.value = /** @type {HTMLInputElement} */ (event.target).value; },
          }),
          h("button", { type: "submit", class: "button" }, "Find"),
        ]),
        h("p", { class: "location", role: "status" }, location ? [Location(location), h("span", { class: "footnote" }, `Checked at ${timeOfDay(at)}.`)]
          : text ?? h("span", { class: "footnote" }, "Shows the owner and whether the key is active, without loading it.")),
      ]);
    };
  },
});

export const BusiestKeys = defineComponent({
  props: { service: { type: String, required: true } },
  setup(props) {
    const busiest = polled(/** @returns {Promise<Api.ServiceKeys>} */ () => get(`services/keys?${new URLSearchParams({ service: props.service })}`), REFRESH_MILLIS);
    return () => {
      const { data, problem } = busiest.value;
      const items = problem ? [] : data?.keys ?? [];
      return Part("busiest", "Busiest keys", { total: items.length, items }, [
        ["Key", ({ key }) => Key(key)],
        ["Server", ({ member }) => h(MemberLink, { name: member })],
        ["Requests", ({ rate }) => rateText(rate), true],
        ["Share", ({ share }) => percent(share), true],
      ], {
        heading: "h4",
        label: `Busiest keys of ${props.service}`,
        empty: problem || (data ? "No recent requests." : "Loading…"),
        note: h("span", { class: "data-id" }, [data && Silent(data.silent), "Estimated from a sample"]),
      });
    };
  },
});
