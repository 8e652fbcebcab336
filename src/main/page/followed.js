// The member whose view the page shows. It provides the events, and receives every request.
import { reactive, watch } from "./lib/vue.js";

/** `changes` counts the moves to another member, and `previous` names the one that was lost until that is dismissed. */
export const followed = reactive({ name: "", server: "", previous: "", label: "", changes: 0 });

let known = false;
let release = () => {};

/** Views wait for this, because any member could answer their requests before it. */
export const memberChosen = new Promise((resolve) => { release = () => resolve(null); });

/**
 * Returns whether another server now provides the view.
 * @param {import("./delivery.js").Responder} member
 */
export function followMember({ name, server }) {
  const changed = known && name !== followed.name;
  const moved = changed && server !== followed.server;
  Object.assign(followed, { name, server, previous: moved ? followed.name : followed.previous, changes: followed.changes + Number(changed) });
  known = true;
  release();
  return moved;
}

/**
 * Registers how to discard the previous member's data, for data that outlives its view.
 * @param {() => void} discard
 */
export const onMemberChange = (discard) => watch(() => followed.changes, discard, { flush: "sync" });
