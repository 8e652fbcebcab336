// Who wants to act says who they are: by a password, or by the token of the user who runs the peer.
import { Text } from "./fields.js";
import { h } from "./lib/vue.js";
import { askSession, post, prove, session } from "./session.js";

export const Login = {
  id: "login",
  label: "Log in",
  about: () => session.reading === "login" ? "Only those who log in may look here." : "Reading needs no login; actions need a name and a password.",
  start: () => ({ user: "", password: "" }),
  fields: (values) => [
    Text(values, "user", "Name", { autocomplete: "username" }),
    Text(values, "password", "Password", { type: "password", autocomplete: "current-password" }),
  ],
  check: ({ user, password }) => user && password ? "" : "Both are needed.",
  verb: "Log in",
  waiting: "Checking the password.",
  closes: true,
  async run({ user, password }) {
    await post("login", { user, password });
    await askSession();
  },
};

/** Comes before what only the user who runs the peer may do; `next` is that. */
export const Unlock = {
  id: "unlock",
  label: "Are you the one who runs this peer?",
  about: "Keys, recovery and the removal of members are for that user alone. The link that the peer printed at its start proves it, and so does what this command prints on its machine:",
  start: () => ({ token: "", next: null }),
  fields: (values) => [
    h("pre", { class: "command", key: "command" }, h("code", `cat ${session.tokenFile}`)),
    Text(values, "token", "Token", { type: "password", autocomplete: "off" }),
  ],
  check: ({ token }) => /^\s*[\w-]{43}\s*$/.test(token) ? "" : "A token has 43 letters, digits, - and _.",
  verb: "Continue",
  waiting: "Checking the token.",
  closes: true,
  async run({ token }) {
    prove(token.trim());
    await askSession();
    if (!session.owner) {
      throw new Error("This is not the token of this peer. It is new after each start.");
    }
  },
};

export async function logout() {
  await post("logout").catch(() => null); // the answer of the session tells
  await askSession();
}
