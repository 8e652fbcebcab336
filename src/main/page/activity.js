// The figures of keyed services and singletons. Each request makes the peer ask other members, which costs them throughput.
import { cluster, events } from "./cluster.js";
import { polled } from "./polling.js";
import { get } from "./requests.js";
import { peerNow } from "./time.js";

const REFRESH_MILLIS = 2000;
const STABLE_PAUSE_MILLIS = 5000;
const MOVING_MILLIS = 10_000; // after a membership change

/** @param {Api.Services} services */
export const reportsOf = ({ singletons, jobs, keyed }) => [...singletons.items, ...jobs?.items ?? [], ...keyed.items].flatMap(({ reports = [] }) => reports);

/**
 * Whether keys and singletons may be changing their member.
 *
 * @param {Api.Services} services
 */
function moving({ keyed, singletons }) {
  const changedAt = events.value.find(({ run }) => run === cluster.run)?.at ?? 0;
  return keyed.total + singletons.total > 0 && peerNow() - changedAt < MOVING_MILLIS;
}

/** Polls for the life of the calling component. */
export const polledServices = () => polled(/** @returns {Promise<Api.Services>} */ () => get("services?activity=true"), REFRESH_MILLIS, {
  pause: (services) => moving(services) ? 0 : STABLE_PAUSE_MILLIS,
  condition: (services) => reportsOf(services).map(({ title, critical }) => [title, critical]).join(),
});
