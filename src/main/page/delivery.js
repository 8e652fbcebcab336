// Delivers a request to one member. A load balancer may pass it to any member, and the others refuse it.
import { reactive } from "./lib/vue.js";
import { cluster } from "./cluster.js";

const API = "api/v1";
const MEMBER = "x-gossip-member";

/** With a load balancer that chooses at random, fewer than 1 in 2,000 requests need more. */
const ATTEMPTS_PER_MEMBER = 8;
const MIN_ATTEMPTS = 24;
const MAX_ATTEMPTS = 200;

/** This many errors in a row from a proxy or the application mean an outage, not a member that is being replaced. */
const MAX_FOREIGN_ERRORS = 4;
const ATTEMPTS_WITHOUT_PAUSE = 4;
const MAX_PAUSE_MILLIS = 20;

/** A load balancer that considers load avoids a member during each slow request, so the attempts must outlast one. */
const BUSY_MILLIS = 3000;
const MAX_BUSY_PAUSE_MILLIS = 250;
const ATTEMPTS_PER_INQUIRY = 3;

/** If one of two servers is chosen at random, it receives this many requests in a row once in 1,000 times. */
const REQUESTS_TO_NOTICE = 10;

/**
 * Who has responded. Both fields are empty for a proxy or the application.
 * @typedef {object} Responder
 * @property {string} name empty if the client may not read it
 * @property {string} server
 */

/** @type {Responder} */
export const ANY_MEMBER = { name: "", server: "" };

/** Whether several servers have responded at the page's address. */
export const balancer = reactive({ noticed: false });

/** The server that has last responded in a member's name, and how often. */
let serving = { server: "", responses: 0 };

/** The member that a request has given up, until it responds again. Other requests need not wait for it as long. */
let lost = "";
let runningActions = 0;

export const STAY_ADVICE = "To stay with one member, enable sticky sessions in the load balancer, or open the member's own address.";

/** A failed request. The status is 0 if there was no response. */
export class Refused extends Error {
  /**
   * @param {number} status
   * @param {string} detail
   */
  constructor(status, detail) {
    super(detail);
    this.status = status;
  }
}

/** Every attempt has reached another member. */
export class Unreachable extends Refused {
  /**
   * @param {string} name
   * @param {boolean} replaced whether the member's own server has refused, so that no load balancer is to blame
   */
  constructor(name, replaced) {
    super(409, replaced ? `This server has switched from ${name} to another peer, which did nothing.`
      : `Requests for ${name} reached only other members, which did nothing. It may have stopped, may not be ready, or may be busier than the others. ${STAY_ADVICE}`);
  }
}

/** @type {(response: Response) => Responder} */
export const responderOf = ({ headers }) => ({ name: decodeURIComponent(headers.get(MEMBER) ?? ""), server: headers.get("x-gossip-server") ?? "" });

/** @type {(response: Response) => boolean} */
export const wasRedirected = (response) => response.type === "opaqueredirect" || response.redirected;

/**
 * Whether the application or a proxy demands its own login.
 * @param {Response} response
 */
export const demandsLogin = (response) => !responderOf(response).server && response.headers.get("content-type") !== "application/problem+json"
  && (wasRedirected(response) || [401, 403].includes(response.status));

/**
 * A new server starts without evidence, because a restart also causes refusals from a second server.
 * @param {Responder} responder
 */
function noteResponse({ name, server }) {
  if (server !== serving.server) {
    serving = { server, responses: 0 };
    balancer.noticed = false;
  }
  serving.responses += 1;
  lost = lost === name ? "" : lost;
}

/**
 * A redirect to a login on another site would fail like a lost connection, so it is first detected and then followed.
 * @param {string} address relative to the page
 * @param {RequestInit} options
 */
async function send(address, options) {
  // A relative URL would inherit a password from the page's address, which fetch rejects.
  const url = new URL(address, location.origin + location.pathname).href;
  const response = await fetch(url, { ...options, redirect: "manual" }).catch(() => { throw new Refused(0, "The server is not responding."); });
  return response.type === "opaqueredirect" ? fetch(url, options).catch(() => response) : response;
}

/** @type {(path: string, options: RequestInit) => Promise<Response>} */
const attempt = (path, options) => send(`${API}/${path}`, options);

/**
 * Requests the page itself, and resolves with whether a login is demanded for it.
 * @param {AbortSignal} signal
 */
export async function pageDemandsLogin(signal) {
  const response = await send(location.search, { cache: "no-store", signal });
  response.body?.cancel().catch(() => null);
  return demandsLogin(response);
}

/**
 * Two clients that repeat their requests in step could each keep receiving the other's member.
 * @param {number} maxMillis
 */
const pause = (maxMillis) => new Promise((resume) => { setTimeout(resume, Math.random() * maxMillis); });

export const maxAttempts = () => Math.min(MAX_ATTEMPTS, Math.max(MIN_ATTEMPTS, ATTEMPTS_PER_MEMBER * (cluster.counts.alive + cluster.counts.suspect)));

/**
 * Sends the requests that are still needed to notice a load balancer, all at once.
 * @param {() => Promise<unknown>} read sends one
 */
export const lookForBalancer = (read) => Promise.all(Array.from({ length: balancer.noticed ? 0 : REQUESTS_TO_NOTICE - serving.responses }, read));

/**
 * Runs an action. It can make its member the busiest for a long time, so reads do not give up meanwhile.
 *
 * @template T
 * @param {() => Promise<T>} action
 */
export function acting(action) {
  runningActions += 1;
  return action().finally(() => { runningActions -= 1; });
}

/**
 * Whether another member reports that this one is not alive, so that waiting for it would only delay the move.
 *
 * @param {string} name
 * @param {RequestInit} options
 */
async function hasStopped(name, options) {
  // Only a member that accepts the credentials names itself. A 401 would make the browser forget a proxy's password.
  const session = await attempt("session", options);
  session.body?.cancel().catch(() => null);
  if (["", name].includes(responderOf(session).name)) {
    return false;
  }
  const response = await attempt(`members/-?${new URLSearchParams({ name })}`, options);
  const { state } = await response.json().catch(() => ({}));
  return responderOf(response).name !== "" && (response.ok ? state !== "alive" : response.status === 404);
}

/**
 * Resolves with the member's response, an error response, or a demand to log in.
 *
 * @param {Responder} member
 * @param {string} path
 * @param {RequestInit} options
 */
export async function deliver(member, path, options) {
  if (!member.name) {
    const response = await attempt(path, options);
    const responder = responderOf(response);
    responder.name && noteResponse(responder);
    return response;
  }
  const headers = { ...options.headers, [MEMBER]: encodeURIComponent(member.name) };
  let foreignErrors = 0;
  let since = Date.now();
  for (let attempts = 1; attempts <= maxAttempts() || (member.name !== lost && Date.now() - since < BUSY_MILLIS); attempts += 1) {
    const response = await attempt(path, { ...options, headers });
    const { name, server } = responderOf(response);
    foreignErrors = server || response.ok ? 0 : foreignErrors + 1;
    if (name === member.name) {
      noteResponse({ name, server });
      return response;
    }
    if (demandsLogin(response) || foreignErrors === MAX_FOREIGN_ERRORS) {
      return response;
    }
    // After any other status, an action may have taken effect. An application that starts or stops returns 404.
    if (options.method === "POST" && ![404, 409].includes(response.status)) {
      if (response.ok) {
        throw new Refused(0, `${name || "Another server"} responded instead of ${member.name}, and may have performed the action. Upgrade all members, and let proxies pass the header X-Gossip-Member.`);
      }
      return response;
    }
    response.body?.cancel().catch(() => null);
    if (server && server === member.server) {
      lost = member.name;
      throw new Unreachable(member.name, true);
    }
    balancer.noticed ||= server !== "" && server !== serving.server;
    if (attempts > maxAttempts()) {
      await pause(MAX_BUSY_PAUSE_MILLIS);
    } else if (attempts >= ATTEMPTS_WITHOUT_PAUSE && !document.hidden) { // Browsers delay the timers of a hidden page.
      await pause(MAX_PAUSE_MILLIS);
    }
    if (options.method === "POST" || member.name === lost) {
      continue;
    }
    if (runningActions) {
      since = Date.now();
    } else if (attempts >= maxAttempts() && attempts % ATTEMPTS_PER_INQUIRY === 0 && await hasStopped(member.name, options)) {
      break;
    }
  }
  lost = member.name;
  throw new Unreachable(member.name, false);
}
