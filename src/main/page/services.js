// The Services page: how each keyed service performs on each server, and where singleton verticles and scheduled jobs run.
import { h, onMounted } from "./lib/vue.js";
import { polledServices, reportsOf } from "./activity.js";
import { count, Figure, number, percent } from "./figures.js";
import { filter, hrefOfPage, turn } from "./filter.js";
import { withCommands } from "./health.js";
import { Jobs } from "./jobs.js";
import { BusiestKeys, KeyLookup } from "./keys.js";
import { About, MemberLink, Names } from "./links.js";
import { Loaded } from "./loaded.js";
import { NotKept } from "./machine.js";
import { visible } from "./names.js";
import { nameCell, Notice, Part, ServiceState, StateLabel, Table } from "./parts.js";
import { prose } from "./prose.js";
import { askSession, session } from "./session.js";
import { clock, Dash, exact, longTime } from "./time.js";
import { Coverage, millisText, rateText, Sparkline, Traffic, Trend } from "./traffic.js";

const IN_DETAIL = 4; // keyed services; more are listed in a table that links to each
const SERVER_ERRORS = 3;

/** @type {Record<string, string>} */
const FAILED_STEPS = { request: "Request failed", handler: "Handler failed", load: "Load failed", release: "Release failed", timer: "Timer failed", start: "Start failed" };

/**
 * A problem belongs to the service: the member that reports it may be only a client.
 *
 * @param {string} state
 * @param {Api.Report[]} [reports]
 */
function State(state, reports = []) {
  return !reports.length || !["running", "serving"].includes(state) ? ServiceState(state)
    : reports[0].critical ? StateLabel("Service failing", "failed") : StateLabel("Service degraded", "suspect");
}

/** @param {string} text */
const withPeriod = (text) => visible(text).replace(/[^.]$/, "$&.");

/** @param {Api.Report} report */
const Report = ({ critical, title, text, advice }) => Notice(critical ? "lost" : "warning", visible(title), ...prose(withPeriod(text)), " ", ...withCommands(advice));

/** @param {string[]} names */
const Members = (names) => names.length ? h(Names, { names }) : h(Dash);

/** @param {number} at */
const Time = (at) => h("time", { title: exact(at) }, longTime(at));

/** @param {NonNullable<Keyed["lastError"]>} error */
const ErrorText = ({ at, member, kind, text }) =>
  [Time(at), ` ${FAILED_STEPS[kind] ?? "Failed"} on `, h(Names, { names: [member] }), ": ", h("bdi", prose(visible(text)))];

/** @param {NonNullable<Keyed["lastErrorResponse"]>} response */
const ResponseText = ({ at, member, text }) => [Time(at), " Handler on ", h(Names, { names: [member] }), ` returned ${visible(text)}. Its log has the message.`];

/** @param {Singleton} singleton */
function SingletonState({ instances, reports }) {
  return instances.total === 1 ? State(instances.items[0].state, reports)
    : instances.total ? StateLabel(count(instances.total, "instance"), "suspect") : StateLabel("Not running", "failed");
}

/** @param {Singleton} singleton */
const Changes = ({ lastMove, lastError, failed }) => !lastMove && !lastError && !failed.total ? h(Dash) : [
  lastMove ? h("p", { class: "last-move" }, [Time(lastMove.at), prose(` ${lastMove.to == null ? "Stopped" : "Moved"} because ${visible(lastMove.text)}`)]) : null,
  lastError ? h("p", { class: "last-error" }, ErrorText(lastError)) : null,
  failed.total ? h("p", ["Waiting to retry on ", Members(failed.items)]) : null,
];

/** @param {Api.Services["singletons"]} singletons */
const Singletons = (singletons) => h("div", { class: "cluster-parts is-wide" }, Part("singletons is-stacked", "Singleton verticles", singletons, [
  ["Name", nameCell],
  ["Status", SingletonState],
  ["Member", ({ instances }) => Members(instances.items.map(({ member }) => member))],
  ["Since", ({ instances: { items } }) => items.length === 1 && items[0].since ? Time(items[0].since) : h(Dash)],
  ["Last move and error", Changes],
  ["Exclusive", ({ instances: { items } }) => !items.length ? h(Dash) : items.every(({ exclusive }) => exclusive) ? "Yes" : "No"],
  ["Candidates", ({ candidates }) => number(candidates), true],
]));

/** @param {Keyed} service */
function Figures({ calls, work }) {
  if (!calls) {
    return null;
  }
  const { rate, errorRate, meanMillis, p99Millis, errors, history } = calls;
  const outcomes = Object.entries({ "from the handler": errors.failed, "not run": errors.notRun, "may have run": errors.unknown })
    .filter(([, n]) => n).map(([outcome, n]) => `${number(n)} ${outcome}`);
  return h("dl", { class: "figures" }, [
    Figure("rate", "Requests", rateText(rate), [Sparkline(history.rate), calls.requests ? `${number(calls.requests)} from ${count(calls.callers, "member")}` : "None"]),
    Figure("errors", "Errors", rateText(errorRate), [Sparkline(history.errorRate, "failed"), outcomes.join(", ") || "None"], errorRate ? "failed" : ""),
    Figure("latency", "Mean latency", meanMillis == null ? h(Dash) : millisText(meanMillis),
      [Sparkline(history.meanMillis), p99Millis == null ? "No recent requests" : `99% within ${millisText(p99Millis)}`]),
    Figure("pending", "In progress", number(calls.pending), work ? `${number(work.waiting)} waiting for their key` : ""),
  ]);
}

/** @type {(done: number, failed: number, label?: string) => Vue.Child} */
const WithFailures = (done, failed, label = "failed") => [number(done), failed ? h("span", { class: "failures" }, ` (${number(failed)} ${label})`) : null];

/** @type {(cell: (work: NonNullable<Server["work"]>) => Vue.Child) => (server: Server) => Vue.Child} */
const ofWork = (cell) => ({ work }) => work ? cell(work) : h(Dash);

/** @param {Keyed} service */
const Servers = ({ name, members, reports }) => Table(`Servers of ${name}`, members.items, [
  ["Server", (server) => h(MemberLink, { name: server.name })],
  ["Status", ({ state }) => State(state, reports)],
  ["Share", ({ share }) => percent(share), true],
  ["Active keys", ({ activeKeys }) => number(activeKeys), true],
  ["Requests", ofWork(({ rate, history }) => Trend(rateText(rate), history.rate)), true],
  ["Errors", ofWork(({ errors, errorResponses = 0 }) => WithFailures(errors + errorResponses, errors, "unexpected")), true],
  ["Handler time", ofWork(({ meanMillis }) => meanMillis == null ? h(Dash) : millisText(meanMillis)), true],
  ["Waiting", ofWork(({ waiting }) => number(waiting)), true],
  ["Loads", ofWork(({ loads, loadFailures }) => WithFailures(loads, loadFailures)), true],
  ["Releases", ofWork(({ releases, releaseFailures }) => WithFailures(releases, releaseFailures)), true],
]);

/**
 * The newest error of the service, and those of other servers. Callers' timeouts would otherwise hide their cause.
 *
 * @param {Keyed} service
 */
function LastErrors({ lastError, lastErrorResponse, members }) {
  const others = members.items.flatMap((server) => server.lastError ?? [])
    .filter(({ at, member }) => at !== lastError?.at || member !== lastError.member).sort((a, b) => b.at - a.at).slice(0, SERVER_ERRORS);
  const lines = [...lastError ? [lastError, ...others].map(ErrorText) : [], ...lastErrorResponse ? [ResponseText(lastErrorResponse)] : []];
  return lines.length ? h("div", { class: "last-errors" }, [
    h("strong", lines.length > 1 ? "Last errors" : "Last error"), h("div", lines.map((line) => h("p", { class: "last-error" }, line))),
  ]) : null;
}

/** @param {Keyed} service */
function Service(service) {
  const { name, exclusive, activeKeys, members } = service;
  const shown = members.items.length < members.total ? `first ${number(members.items.length)} of ` : "";
  return h("div", { class: "panel is-keyed", key: name, "data-service": name }, [
    h("div", { class: "toolbar" }, [
      h("h3", ["Keyed service ", nameCell(service)]),
      h("span", { class: "found" }, `${exclusive ? "Exclusive, " : ""}${shown}${count(members.total, "server")}, ${count(activeKeys, "active key")}`),
    ]),
    Figures(service),
    LastErrors(service),
    members.total ? h("div", { class: "is-servers is-stacked" }, Servers(service)) : h("p", { class: "empty" }, "No member serves it."),
    members.total && session.allowed ? h("div", { class: "key-tools" }, [h(KeyLookup, { service: name }), h(BusiestKeys, { service: name })]) : null,
  ]);
}

const AllServices = () => h("a", { class: "back", href: hrefOfPage("services"), onClick: (/** @type {MouseEvent} */ event) => turn(event, "services") }, "← All services");

/** @param {Api.Services} services */
function Listing(services) {
  const { keyed, singletons, jobs } = services;
  if (!keyed.total && !singletons.total && !jobs) {
    return h("p", { class: "empty" }, ["No reachable member runs a ", h("a", { href: "docs/keyed.html" }, "keyed service"), ", a ",
      h("a", { href: "docs/singletons.html" }, "singleton verticle"), " or a ", h("a", { href: "docs/singletons.html#jobs" }, "scheduled job"), "."]);
  }
  const chosen = keyed.items.filter(({ name }) => name === filter.service);
  const detailed = chosen.length ? chosen : keyed.total <= IN_DETAIL ? keyed.items : [];
  return [
    chosen.length ? AllServices() : filter.service ? Notice("info", "Service not found", "No reachable member serves or calls ", h("bdi", visible(filter.service)), ".") : null,
    h("div", (chosen.length ? chosen[0].reports ?? [] : reportsOf(services)).map(Report)),
    singletons.total && !chosen.length ? Singletons(singletons) : null,
    jobs && !chosen.length ? Jobs(jobs) : null,
    h("div", { class: "cluster-parts is-wide" }, detailed.length || !keyed.total ? detailed.map(Service) : Traffic(keyed)),
    keyed.total ? [
      Coverage(services),
      h("p", { class: "footnote" }, "Rates and latencies cover the last 10 seconds; counts and lines cover the last 2 minutes."),
      session.known && !session.allowed ? h("p", { class: "footnote" }, `Only operators can look up keys and see the busiest ones. ${session.reason}`) : null,
    ] : null,
  ];
}

export const ServicesPage = {
  setup() {
    const services = polledServices();
    onMounted(askSession);
    return () => h("section", { class: "panel cluster-page services-page", "aria-label": "Services" }, [
      h("div", { class: "toolbar" }, [h("h2", "Services"), h(About)]),
      clock.past != null ? h(NotKept, { what: "keyed services or singleton verticles" }) : Loaded(services.value, "the services", Listing),
    ]);
  },
};
