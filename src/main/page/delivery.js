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

/**
 * Who has responded. Both fields are empty for a proxy, the application or an earlier release.
 * @typedef {object} Responder
 * @property {string} name empty if the client may not read it
 * @property {string} server
 */

/** @type {Responder} */
export const ANY_MEMBER = { name: "", server: "" };

/** Whether several servers have responded at the page's address. */
export const balancer = reactive({ noticed: false });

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
  /** @param {string} name */
  constructor(name) {
    super(409, `Requests for ${name} reached only other members, which did nothing. It may have stopped, or may not be ready. ${STAY_ADVICE}`);
  }
}

/** @type {(response: Response) => Responder} */
export const responderOf = ({ headers }) => ({ name: decodeURIComponent(headers.get(MEMBER) ?? ""), server: headers.get("x-gossip-server") ?? "" });

/**
 * Whether the application or a proxy demands its own login.
 * @param {Response} response
 */
export const demandsLogin = (response) => !responderOf(response).server && response.headers.get("content-type") !== "application/problem+json"
  && (response.type === "opaqueredirect" || response.redirected || [401, 403].includes(response.status));

/**
 * A redirect to a login on another site would fail like a lost connection, so it is first detected and then followed.
 * @param {string} path
 * @param {RequestInit} options
 */
async function attempt(path, options) {
  // A relative URL would inherit a password from the page's address, which fetch rejects.
  const url = new URL(`${API}/${path}`, location.origin + location.pathname).href;
  const response = await fetch(url, { ...options, redirect: "manual" }).catch(() => { throw new Refused(0, "The server is not responding."); });
  return response.type === "opaqueredirect" ? fetch(url, options).catch(() => response) : response;
}

/** Two clients that repeat their requests in step could each keep receiving the other's member. */
const pause = () => new Promise((resume) => { setTimeout(resume, Math.random() * MAX_PAUSE_MILLIS); });

export const maxAttempts = () => Math.min(MAX_ATTEMPTS, Math.max(MIN_ATTEMPTS, ATTEMPTS_PER_MEMBER * (cluster.counts.alive + cluster.counts.suspect)));

/**
 * Resolves with the member's response, an error response, or a demand to log in.
 *
 * @param {Responder} member
 * @param {string} path
 * @param {RequestInit} options
 */
export async function deliver(member, path, options) {
  if (!member.name) {
    return attempt(path, options);
  }
  const headers = { ...options.headers, [MEMBER]: encodeURIComponent(member.name) };
  let foreignErrors = 0;
  for (let attempts = 1; attempts <= maxAttempts(); attempts += 1) {
    const response = await attempt(path, { ...options, headers });
    const { name, server } = responderOf(response);
    foreignErrors = server || response.ok ? 0 : foreignErrors + 1;
    if (name === member.name || demandsLogin(response) || foreignErrors === MAX_FOREIGN_ERRORS) {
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
      break; // The member's server now has another peer.
    }
    balancer.noticed ||= server !== "";
    if (attempts >= ATTEMPTS_WITHOUT_PAUSE && !document.hidden) { // Browsers delay the timers of a hidden page.
      await pause();
    }
  }
  throw new Unreachable(member.name);
}
