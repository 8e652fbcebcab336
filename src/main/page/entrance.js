// The form that replaces the dashboard when reading requires a login or the owner token.
import { h, onMounted, reactive, ref } from "./lib/vue.js";
import { Login, Unlock } from "./login.js";
import { locked, session, tokenRefused } from "./session.js";

/**
 * @template {object} V
 * @param {{ start: () => V, check: (values: V) => string, run: (values: V) => Promise<void>, fields: (values: V) => Vue.Node[], verb: string, waiting: string }} method
 */
const formOf = (method) => ({
  setup() {
    const form = ref(/** @type {HTMLFormElement | null} */ (null));
    const values = /** @type {V} */ (reactive(method.start()));
    const state = reactive({ busy: false, problem: "" });
    onMounted(() => form.value?.parentElement?.querySelector("input")?.focus()); // The login comes first, if there are two forms.

    /** @param {Event} event */
    async function submit(event) {
      event.preventDefault();
      if (state.busy) {
        return;
      }
      state.problem = method.check(values);
      if (state.problem) {
        return;
      }
      state.busy = true;
      try {
        await method.run(values);
        state.problem = session.mayRead ? "" : session.reason;
      } catch (failure) {
        state.problem = /** @type {Error} */ (failure).message;
        const password = /** @type {HTMLInputElement | null} */ (form.value?.querySelector("[type=password]"));
        password?.focus();
        password?.select();
      }
      state.busy = false;
    }

    return () => h("form", { ref: form, novalidate: true, onSubmit: submit }, [
      method.fields(values),
      h("p", { class: "wrong", role: "alert" }, state.problem),
      h("div", { class: "buttons" }, h("button", { type: "submit", class: "go" }, state.busy ? method.waiting : method.verb)),
    ]);
  },
});

const LoginForm = formOf(Login);
const TokenForm = formOf(Unlock);

/** Without a users file, a proxy or the application authenticates the user, so there is nothing to enter. */
const Denied = () => h("p", { role: "status" }, [session.reason, " ", h("button", { type: "button", class: "button", onClick: () => location.reload() }, "Reload")]);

const Balanced = () => h("p", { class: "notice" }, [
  h("strong", "Several members respond at this address. "),
  `${session.login ? "This login" : "An owner token"} is valid at only one of them, until it restarts. `,
  h("a", { href: "docs/dashboard.html#mount" }, "Use the application's login"), ", enable sticky sessions, or open one member's own address.",
]);

export const Entrance = () => h("main", h("section", { class: "entrance act", "aria-labelledby": "entrance-title" }, [
  h("h2", { id: "entrance-title" }, session.login ? "Log in" : locked() ? Unlock.label : "Authentication required"),
  session.refusedBySeveral && (session.login || locked()) ? Balanced() : null,
  session.login ? h(LoginForm) : locked() ? null : Denied(),
  locked() || tokenRefused() ? [h("p", Unlock.about()), h(TokenForm)] : null,
]));
