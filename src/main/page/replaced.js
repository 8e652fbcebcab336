// What setting a state key replaces.
import { h, onMounted, shallowRef } from "./lib/vue.js";
import { get } from "./requests.js";
import { exact } from "./time.js";

/** @param {Api.State} entry */
const Current = ({ value, expiresAt, channel }) => [
  "This overwrites the current value ", h("code", JSON.stringify(value)),
  channel ? [" in the channel ", h("strong", channel)] : "",
  expiresAt ? `, which would expire at ${exact(expiresAt)}.` : ".",
];

/** Reads the key anew, because the user may have typed any name, and the application may have changed it. */
export const Replaced = {
  props: ["peer", "name"],
  /** @param {{ peer: string, name: string }} props */
  setup(props) {
    const text = shallowRef(/** @type {Vue.Child[]} */ (["If the key exists, this overwrites it."]));
    onMounted(async () => {
      /** @type {Api.StateListAnswer | null} */
      const list = await get(`state?${new URLSearchParams({ peer: props.peer, only: props.name })}`).catch(() => null);
      if (list) {
        const entry = list.entries.find(({ key, deleted }) => key === props.name && !deleted);
        text.value = entry ? Current(entry) : ["This is a new key."];
      }
    });
    return () => h("p", { role: "status" }, text.value);
  },
};
