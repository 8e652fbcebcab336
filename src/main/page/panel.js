// @ts-nocheck
// The actions as a menu, and those of one member on its page. Nothing is offered that would be refused.
import { h } from "./lib/vue.js";
import { Away, ForceLeave, Join, Keys, Leave, Prune, Rejoin, Tags, UserEvent } from "./actions.js";
import { self } from "./cluster.js";
import { act } from "./dialog.js";
import { Login, logout, Unlock } from "./login.js";
import { Menu } from "./menu.js";
import { lostTogether } from "./outage.js";
import { Query } from "./query.js";
import { Recover } from "./recovery.js";
import { SetKey } from "./shared.js";
import { askSession, locked, refusalOf, session } from "./session.js";
import { recoverable } from "./voting.js";

function Do(action, close) {
  // That nobody may do anything is said once, above.
  const refusal = refusalOf(action);
  const unfit = (session.allowed ? refusal : "") || (action.unfit?.() ?? "");
  const id = `about-${action.id}`;
  return h("li", { key: action.id }, [
    h("button", {
      type: "button",
      class: ["do", { danger: action.danger }],
      disabled: refusal !== "" || unfit !== "",
      "aria-describedby": id,
      onClick: () => { close(); act(action); },
    }, action.label),
    h("span", { class: "about", id }, unfit || action.about),
  ]);
}

const Group = (title, actions, close) => h("section", { class: "group", key: title, "aria-label": title }, [h("h2", title), h("ul", actions.map((action) => Do(action, close)))]);

function Permit(close) {
  if (!session.known) {
    return h("p", { class: "permit", role: "status" }, "Checking permissions…");
  }
  if (session.user) {
    return h("p", { class: "permit", role: "status" }, ["Logged in as ", h("strong", session.user), ". ", session.allowed ? "" : `${session.reason} `,
      session.login ? h("button", { type: "button", class: "plain", onClick: logout }, "Log out") : null]);
  }
  if (locked()) {
    return h("p", { class: "permit", role: "status" }, ["Actions require the owner token. ",
      h("button", { type: "button", class: "plain", onClick: () => { close(); act(Unlock); } }, "Enter the token")]);
  }
  return session.allowed ? null : h("p", { class: "permit is-refused", role: "status" }, [
    session.reason, " ", session.login ? h("button", { type: "button", class: "plain", onClick: () => { close(); act(Login); } }, "Log in") : null]);
}

/** All that can be changed from here; asked anew each time whether one may. */
export const Actions = () => h(Menu, { kind: "actions", opens: askSession }, {
  label: () => "Actions",
  default: (close) => h("section", { class: "actions", "aria-label": "Actions" }, [
    Permit(close),
    h("div", { class: "groups" }, [
      Group(self.value ? `This peer (${self.value.name})` : "This peer", [Join, Leave, Rejoin, Away, Tags, SetKey], close),
      Group("Cluster", [UserEvent, Query, Keys, ...recoverable() ? [Recover] : []], close),
      Group("Failed or departed members", [ForceLeave, Prune], close),
    ]),
  ]),
});

/** On the page of one member: what can be done to it. */
export const MemberActions = {
  props: ["member"],
  setup(props) {
    askSession();
    return () => {
      const { member } = props;
      const gone = (member.state === "failed" || member.state === "left") && !lostTogether(member);
      const actions = member.self ? [Leave, Rejoin, Away, Tags].filter((action) => !action.unfit?.()) : [ForceLeave, Prune];
      const Item = (look) => (action, close) => h("button", {
        type: "button",
        key: action.id,
        class: [look, { danger: action.danger }],
        disabled: refusalOf(action) !== "",
        title: refusalOf(action) || action.about,
        onClick: () => { close?.(); act(action, member.self ? {} : { name: member.name }); },
      }, action.label);
      return session.known ? h("div", { class: "member-actions", role: "group", "aria-label": `Actions for ${member.name}` }, gone && !member.self
        ? actions.map((action) => Item("button")(action))
        : h(Menu, { kind: "more" }, { label: () => "More", default: (close) => actions.map((action) => Item("item")(action, close)) })) : null;
    };
  },
};
