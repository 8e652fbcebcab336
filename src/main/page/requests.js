// Reads from the member that the page follows, and sends actions to it.
import { acting, deliver, demandsLogin, Refused, Unreachable } from "./delivery.js";
import { followed, memberChosen } from "./followed.js";
import { parseExactly } from "./json.js";
import { askSession, giveUp, LOGIN_ENDED, withPatience, withToken } from "./session.js";
import { readEvents } from "./sse.js";

/** @typedef {import("./delivery.js").Responder} Responder */

const JSON_TYPE = "application/json";
const STREAM_TYPE = "text/event-stream";

/**
 * Resolves with a successful response.
 *
 * @param {Responder} target
 * @param {string} path
 * @param {RequestInit} options
 */
async function request(target, path, options) {
  const member = { ...target }; // The page may move between two attempts, and an action must not move with it.
  const response = await deliver(member, path, { ...options, headers: withToken(options.headers) }).catch((failure) => {
    if (failure instanceof Unreachable) {
      giveUp(member);
    }
    throw failure;
  });
  const loginEnded = demandsLogin(response);
  if (response.ok && !loginEnded) {
    return response;
  }
  const problem = await response.json().catch(() => ({}));
  if (loginEnded || [401, 403].includes(response.status)) {
    await askSession();
  }
  throw new Refused(response.status, loginEnded && response.status !== 403 ? LOGIN_ENDED : problem.detail ?? `The server returned status ${response.status}.`);
}

/**
 * Responses about shared state contain the application's values, which must keep their digits.
 * @type {(path: string, response: Response) => Promise<any>}
 */
const bodyOf = (path, response) => /^state\b/.test(path) ? response.text().then(parseExactly) : response.json();

/** @type {(member: Responder, path: string) => Promise<Response>} */
export const readFrom = (member, path) => withPatience((/** @type {AbortSignal} */ signal) => request(member, path, { headers: { accept: JSON_TYPE }, signal }));

/**
 * Reads again if the page has moved meanwhile, so that one member's response never appears under another's name.
 *
 * @param {string} path
 * @returns {Promise<any>}
 */
export async function get(path) {
  if (!followed.name) {
    await memberChosen;
  }
  const { changes } = followed;
  const body = readFrom(followed, path).then((response) => bodyOf(path, response));
  await body.catch(() => null);
  return changes === followed.changes ? body : get(path);
}

/**
 * Reads a resource of a member. Browsers resolve `.` and `..` in a path, and proxies may decode a slash, so such names go into the query.
 *
 * @param {string} name
 * @param {string} resource
 * @param {Record<string, string>} [parameters]
 */
export function getOfMember(name, resource, parameters = {}) {
  const inQuery = /^\.\.?$|[/\\]/.test(name);
  const query = String(new URLSearchParams(inQuery ? { ...parameters, name } : parameters));
  return get(`members/${inQuery ? "-" : encodeURIComponent(name)}/${resource}${query && `?${query}`}`);
}

/** @type {(path: string, signal: AbortSignal) => Promise<Response>} */
export const openStream = (path, signal) => request(followed, path, { headers: { accept: STREAM_TYPE }, cache: "no-store", signal });

/** @type {(body: object, accept: string) => RequestInit} */
const action = (body, accept) => ({ method: "POST", headers: { "content-type": JSON_TYPE, accept }, body: JSON.stringify(body) });

/** @type {(path: string, body?: object, member?: Responder) => Promise<any>} */
export const post = (path, body = {}, member = followed) =>
  acting(() => request(member, path, action(body, JSON_TYPE)).then((response) => bodyOf(path, response).catch(() => ({}))));

/**
 * Passes the events of a streamed response to the listener, and resolves with the body of `done`.
 *
 * @param {string} path
 * @param {object} body
 * @param {(type: string, data: any) => void} listener
 */
export async function postAndHear(path, body, listener) {
  let result = null;
  await acting(async () => readEvents(await request(followed, path, action(body, STREAM_TYPE)), (type, data) => {
    if (type === "problem") {
      throw new Refused(0, data.detail);
    } else if (type === "done") {
      result = data;
    } else {
      listener(type, data);
    }
  }));
  if (!result) {
    throw new Refused(0, "The connection closed before the response was complete.");
  }
  return result;
}
