// @ts-nocheck
// Who looks, and whether they may change something: the server says so, and decides again on each action.
import { reactive } from "./lib/vue.js";

const API = "api/v1";

const NOBODY = { user: "", role: "", reason: "", allowed: false, login: false, owner: true, tokenFile: "", mayRead: true };

export const session = reactive({ ...NOBODY, known: false, actions: "", reading: "open" });

/** Whether the owner token is the only way to gain access. */
export const locked = () => !session.allowed && !session.login && session.tokenFile !== "";

/**
 * Why the one who looks may not do this; empty if they may, or can still prove that they may.
 *
 * @param {{ forOwner?: boolean }} action
 */
export const refusalOf = ({ forOwner }) => locked() ? "" : !session.allowed ? session.reason || "Checking permissions…"
  : forOwner && session.role && !session.owner ? `This action requires the admin role; ${session.user} has the ${session.role} role.` : "";

const KEPT = "gossip-token";
const LINK = /^#token=([\w-]+)$/;

/**
 * Proves that the one who looks runs the peer. The browser keeps it for this host and port alone, where a cookie
 * would go to every program of the machine that serves pages; it is worth nothing after the peer's end.
 */
let token = "";

export function prove(given) {
  token = given;
  try {
    localStorage.setItem(KEPT, token);
  } catch {
    // a browser that keeps nothing: it holds as long as the page
  }
}

/** The link that the start has printed; the address does not keep what it brought. */
function takeToken(hash) {
  const [, given] = LINK.exec(hash) ?? [];
  if (given) {
    prove(given);
    history.replaceState(history.state, "", location.pathname + location.search);
    return;
  }
  try {
    token = localStorage.getItem(KEPT) ?? "";
  } catch {
    token = "";
  }
}

const withToken = (headers) => token ? { ...headers, "x-gossip-token": token } : headers;

/** A failed request: what the server says is wrong, and its status. */
export class Refused extends Error {
  constructor(status, detail) {
    super(detail);
    this.status = status;
  }
}

export async function askSession() {
  const answer = await fetch(`${API}/session`, { headers: withToken({}) }).then((response) => response.ok ? response.json() : null).catch(() => null);
  // A server that is away for a moment does not log anybody out.
  Object.assign(session, NOBODY, answer ?? { reason: "The server is not responding.", mayRead: session.mayRead }, { known: true });
}

takeToken(location.hash);

// The link, opened where the page is open; others may have changed the address meanwhile.
window.addEventListener("hashchange", (event) => {
  takeToken(new URL(event.newURL).hash);
  askSession();
});

async function exchange(path, options) {
  const headers = withToken(options.headers);
  return answered(await fetch(`${API}/${path}`, { ...options, headers }).catch(() => { throw new Refused(0, "The server is not responding."); }));
}

async function answered(response) {
  const body = await response.json().catch(() => ({}));
  if (response.status === 401) {
    await askSession();
  }
  if (!response.ok) {
    throw new Refused(response.status, body.detail ?? `The server returned HTTP ${response.status}.`);
  }
  return body;
}

export const post = (path, body = {}) =>
  exchange(path, { method: "POST", headers: { "content-type": "application/json" }, body: JSON.stringify(body) });

/** Posts and hears what comes as it comes: `heard(event, body)` for each; resolves with the body of `done`. */
export async function postAndHear(path, body, heard) {
  const headers = withToken({ "content-type": "application/json", accept: "text/event-stream" });
  const response = await fetch(`${API}/${path}`, { method: "POST", headers, body: JSON.stringify(body) })
    .catch(() => { throw new Refused(0, "The server is not responding."); });
  if (!response.ok) {
    return answered(response);
  }
  const reader = response.body.pipeThrough(new TextDecoderStream()).getReader();
  let rest = "";
  for (;;) {
    const { done, value } = await reader.read().catch(() => ({ done: true }));
    if (done) {
      throw new Refused(0, "The connection closed before the response was complete.");
    }
    const blocks = (rest + value).split("\n\n");
    rest = blocks.pop();
    for (const block of blocks) {
      const [, event, data] = /^event: (.*)\ndata: (.*)$/.exec(block) ?? [];
      if (event === "problem") {
        throw new Refused(0, JSON.parse(data).detail);
      }
      if (event === "done") {
        return JSON.parse(data);
      }
      if (event) {
        heard(event, JSON.parse(data));
      }
    }
  }
}

/** For what is read under the rule of actions, so this fails as they do. */
export const getAsOperator = (path) => exchange(path, { headers: { accept: "application/json" } });

export const getKeys = () => getAsOperator("keys");

/** Bytes travel as base64. */
export function base64(text) {
  return btoa(String.fromCharCode(...new TextEncoder().encode(text)));
}

/** As text if it is one, else as it came. */
export function textOf(payload) {
  const bytes = Uint8Array.from(atob(payload), (char) => char.charCodeAt(0));
  try {
    const text = new TextDecoder("utf-8", { fatal: true }).decode(bytes);
    return /[\u0000-\u0008\u000e-\u001f]/.test(text) ? `${payload} (base64)` : text;
  } catch {
    return `${payload} (base64)`;
  }
}
