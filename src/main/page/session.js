// @ts-nocheck
// Who looks, and whether they may change something: the server says so, and decides again on each action.
import { reactive } from "./lib/vue.js";
import { ANY_MEMBER, balancer, deliver, demandsLogin, maxAttempts, pageDemandsLogin, Refused, responderOf, wasRedirected } from "./delivery.js";

const PATIENCE_MILLIS = 35_000; // the server itself gives up after 30 s
const RECHECK_MILLIS = 10_000;

/** A server that responds this often in a row is taken to be the only one. */
const SOLE_SERVER_RESPONSES = 6;

export const LOGIN_ENDED = "Your login has ended or was not accepted. Reload the page to log in again. Behind a load balancer, every member must accept the login.";

const NOBODY = { user: "", role: "", reason: "", allowed: false, login: false, owner: true, tokenFile: "", containerExec: "", linkLogged: false, mayRead: true, refusedBySeveral: false };

/** `member` has sent this answer, and the page follows it. Its clock is about `clockOffset` milliseconds ahead of the browser's. */
export const session = reactive({ ...NOBODY, member: ANY_MEMBER, clockOffset: 0, known: false, actions: "", reading: "open" });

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

/** Whether the browser has a token that the server does not accept. */
export const tokenRefused = () => session.tokenFile !== "" && token !== "";

/** From the link of the peer's start, which the address does not keep, or else from the demo's page or an earlier visit. */
function takeToken(hash) {
  const [, given] = LINK.exec(hash) ?? [];
  if (given) {
    prove(given);
    history.replaceState(history.state, "", location.pathname + location.search);
    return;
  }
  const supplied = document.querySelector('meta[name="gossip-token"]')?.content;
  if (supplied) {
    prove(supplied);
    return;
  }
  try {
    token = localStorage.getItem(KEPT) ?? "";
  } catch {
    token = "";
  }
}

/** A proxy may need `Authorization` for its own password, so the token goes there only if its own header does not arrive. */
let ownHeader = true;

export const withToken = (headers) => token ? { ...headers, ...ownHeader ? { "x-gossip-token": token } : { authorization: `Bearer ${token}` } } : headers;

/** A network that is gone without a word would hold the few connections that browsers open. */
export function withPatience(request) {
  const patience = new AbortController();
  const timer = setTimeout(() => patience.abort(), PATIENCE_MILLIS);
  return request(patience.signal).finally(() => clearTimeout(timer));
}

/**
 * A login returns to the last address that was redirected to it, even from another tab. After a redirect, that must be
 * the page and not the API, so the page's address is requested until the login works again.
 */
let redirected = false;

async function sessionAt(member) {
  const ended = { mayRead: false, reason: LOGIN_ENDED };
  if (redirected && await withPatience(pageDemandsLogin)) {
    return ended;
  }
  const headers = withToken({});
  const response = await withPatience((signal) => deliver(member, "session", { headers, signal }));
  redirected = demandsLogin(response) && wasRedirected(response);
  if (redirected) {
    await withPatience(pageDemandsLogin).catch(() => null);
  }
  if (demandsLogin(response)) {
    return ended;
  }
  if (!response.ok) {
    throw new Refused(response.status, `The server returned status ${response.status}.`);
  }
  const answer = await response.json();
  if (headers["x-gossip-token"] && !answer.tokenHeader) {
    ownHeader = false;
    return sessionAt(member);
  }
  const sentAt = Date.parse(response.headers.get("date")) + 500; // The header omits the milliseconds.
  return { ...answer, member: responderOf(response), clockOffset: sentAt - Date.now() || 0 };
}

/** Stays with the current member while it responds. An owner token or a dashboard login is valid at one member, which this looks for. */
async function findSession() {
  const kept = session.member.name ? await sessionAt(session.member).catch(() => null) : null;
  let answer = kept ?? await sessionAt(ANY_MEMBER);
  const servers = new Set();
  for (let attempts = 1; !answer.mayRead && (answer.login || answer.tokenFile); attempts += 1) {
    servers.add(answer.member.server);
    balancer.noticed = servers.size > 1;
    if (attempts >= (balancer.noticed ? maxAttempts() : SOLE_SERVER_RESPONSES)) {
      break;
    }
    answer = await sessionAt(ANY_MEMBER).catch(() => answer);
  }
  // Not balancer.noticed, which the remaining requests for a restarted member would set again.
  return { ...answer, refusedBySeveral: !answer.mayRead && servers.size > 1 };
}

let latest = Promise.resolve();
let queued = false;

/** Sends one request at a time, because concurrent ones could choose different members. */
export function askSession() {
  if (!queued) {
    queued = true;
    latest = latest.then(async () => {
      queued = false;
      const answer = await findSession().catch(() => null);
      // A server that is away for a moment does not log anybody out.
      Object.assign(session, NOBODY, answer ?? { reason: "The server is not responding.", mayRead: session.mayRead }, { known: true });
    });
  }
  return latest;
}

/** Looks for a successor of a member that requests no longer reach. */
export function giveUp({ name }) {
  if (name === session.member.name) {
    session.member = ANY_MEMBER;
    askSession();
  }
}

// An unattended page must recover when the login of the application or a proxy works again.
setInterval(() => session.mayRead || session.login || locked() || document.hidden || askSession(), RECHECK_MILLIS);

takeToken(location.hash);

// The link, opened where the page is open; others may have changed the address meanwhile.
window.addEventListener("hashchange", (event) => {
  takeToken(new URL(event.newURL).hash);
  askSession();
});

// The link, opened in another tab.
window.addEventListener("storage", ({ key, newValue }) => {
  if (key === KEPT && newValue) {
    token = newValue;
    askSession();
  }
});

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
