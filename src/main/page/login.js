// @ts-nocheck
// Who wants to act says who they are: by a password, or by the token of the user who runs the peer.
import { balancer } from "./delivery.js";
import { Text } from "./fields.js";
import { h } from "./lib/vue.js";
import { post } from "./requests.js";
import { askSession, prove, session, tokenRefused } from "./session.js";

export const Login = {
  id: "login",
  label: "Log in",
  about: () => session.mayRead ? "Log in to perform actions." : "Log in to view this dashboard.",
  start: () => ({ user: "", password: "" }),
  fields: (values) => [
    Text(values, "user", "Username", { autocomplete: "username" }),
    Text(values, "password", "Password", { type: "password", autocomplete: "current-password" }),
  ],
  check: ({ user, password }) => user && password ? "" : "Enter your username and password.",
  verb: "Log in",
  waiting: "Logging in…",
  closes: true,
  async run({ user, password }) {
    await post("login", { user, password }, session.member);
    await askSession();
  },
};

/** Behind a load balancer, a client that may not read cannot know whose token file was named. */
const anyMember = () => session.refusedBySeveral;
const host = () => anyMember() ? "any member's host" : session.member.name ? `the host of ${session.member.name}` : "the peer's host";

const quoted = (path) => /\s/.test(path) ? `"${path}"` : path;

/** Prints the token. Only a shell in the container can expand a pattern for its files. */
function command() {
  const { containerExec, tokenFile } = session;
  const cat = `cat ${anyMember() ? tokenFile.replace(/\d+\.token$/, "*.token") : quoted(tokenFile)}`;
  return !containerExec ? cat : `${containerExec} ${anyMember() ? `sh -c '${cat}'` : cat}`;
}

const why = () => tokenRefused() && !(session.mayRead ? balancer.noticed : anyMember())
  ? "The token in this browser is not valid. The peer creates a new one each time it starts."
  : "The owner token proves that you run this peer.";

/** The link leads to a file, which only a browser on the same file system can open. */
const linkUsable = () => session.linkLogged && !session.containerExec;

const where = () => !session.containerExec ? `on ${host()}`
  : `outside ${anyMember() ? "any member's container" : session.member.name ? `the container of ${session.member.name}` : "the peer's container"}`;

/** Comes before what only the user who runs the peer may do; `next` is that. */
export const Unlock = {
  id: "unlock",
  label: "Owner token required",
  about: () => `${why()} ${linkUsable() ? "Open the link in its log, or display the token with" : "To display it, run"} this command ${where()}:`,
  start: () => ({ token: "", next: null }),
  fields: (values) => [
    h("pre", { class: "command", key: "command" }, h("code", command())),
    Text(values, "token", "Token", { type: "password", autocomplete: "off" }),
  ],
  check: ({ token }) => /^\s*[\w-]{43}\s*$/.test(token) ? "" : "The token must be 43 characters long and contain only letters, digits, - and _.",
  verb: "Continue",
  waiting: "Checking the token…",
  closes: true,
  async run({ token }) {
    prove(token.trim());
    await askSession();
    if (session.tokenFile || !session.mayRead) {
      throw new Error("Invalid token. The token changes each time the peer starts.");
    }
  },
};

export async function logout() {
  await post("logout").catch(() => null); // the answer of the session tells
  await askSession();
}
