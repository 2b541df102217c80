import type { Seconds } from "../../../base/time";
import {
  type Dashboard,
  type DashboardPanel,
  findPanel,
  type PanelHelp,
  type Topic,
} from "../../../widgets/dashboard";
import type { Marker } from "../../../widgets/chart-markers";

/** How a panel is shown. */
export interface Section extends PanelHelp {
  /** The heading of the first column. */
  readonly of: string;
  /** The columns that get a chart. */
  readonly charts: readonly string[];
}

/** An earlier period that the charts are compared with. */
export interface Comparison {
  /** The value of `?compare=`. */
  readonly value: string;
  readonly label: string;
  readonly offset: Seconds;
}

export const COMPARISONS: readonly Comparison[] = [
  { value: "1h", label: "1 hour earlier", offset: 3600 },
  { value: "1d", label: "1 day earlier", offset: 86_400 },
  { value: "1w", label: "1 week earlier", offset: 7 * 86_400 },
];

const NO_ENTRY = "No data: no service has answered users in the last minute.";

function section(of: string, charts: readonly string[], why: string, noData = ""): Section {
  return { of, charts, why, noData };
}

/** By panel id. The server omits most panels if they have no data. */
export const SECTIONS: Readonly<Record<string, Section>> = {
  indicators: section(
    "entry",
    ["availability (1m)", "within 500 ms (1m)"],
    "The objectives are 99.9 % of responses without a 5xx status, and 99 % of those within 500 ms, over 30 days.",
    NO_ENTRY,
  ),
  "burn-rates": section(
    "objective",
    [],
    "At 1×, the error budget lasts exactly 30 days. At 14.4×, an hour takes 2 % of it. A window that is longer than the data has no value.",
    NO_ENTRY,
  ),
  "error-budget": section(
    "objective",
    [],
    "The fraction of the budget of 30 days. A shorter window assumes that its traffic is typical. A window that is longer than the data has no value.",
    NO_ENTRY,
  ),
  outside: section(
    "caller",
    [],
    "An entry that is down or unreachable counts no errors, but its clients and probes do.",
  ),
  changes: section(
    "change",
    [],
    "New versions and configuration changes of the last 6 hours, timed by the first scrape that showed them. Charts mark them with a vertical line.",
  ),
  services: section(
    "service",
    ["rate", "errors", "p99"],
    "Responses in the last minute, as each service counts them. Errors have a 5xx status.",
    "No data: no services are scraped.",
  ),
  endpoints: section(
    "endpoint",
    ["errors"],
    "A bad release often affects one endpoint, which the total of its service can hide.",
  ),
  dependencies: section(
    "call",
    ["errors", "p99"],
    "Attempts as their callers count them. Errors include status 429, timeouts, lost connections, failed name lookups and calls that got no connection from a pool.",
  ),
  workers: section(
    "service",
    ["busy"],
    "A worker also waits for dependencies, so a slow one saturates its callers. Requests queue when all workers are busy.",
  ),
  pools: section(
    "pool",
    ["in use", "timeouts"],
    "A pool that stays full has a slow data store or leaks connections. Waiting calls fail at the pool's timeout.",
  ),
  caches: section(
    "cache",
    ["hit ratio"],
    "Each miss reaches the origin: a hit ratio that falls from 95 % to 50 % multiplies its load by ten.",
  ),
  queues: section(
    "queue",
    ["depth", "oldest"],
    "An age that grows while most messages are acknowledged indicates a partition that one message blocks.",
  ),
  consumers: section(
    "queue and consumer",
    [],
    "Deliveries as their consumers count them, including redeliveries.",
  ),
  jobs: section(
    "job",
    [],
    "A job that no longer starts has no failures, so also check the time since its last success.",
  ),
  probes: section(
    "URL",
    [],
    "A probe also fails on name resolution and TLS, which no service counts. Its status is 0 without a response.",
  ),
};

/**
 * The changes of a dashboard in virtual time.
 *
 * @param startMillis the simulated date at which the sandbox started
 */
export function markersOf(dashboard: Dashboard, startMillis: number): Marker[] {
  const now: Seconds = (dashboard.atMillis - startMillis) / 1000;
  return (findPanel(dashboard, "changes")?.rows ?? []).map(({ label, figures: [ago] }) => ({
    at: now - (ago?.value ?? 0),
    label,
  }));
}

/** A note here describes the missing values of a row, so a finding names its column instead. */
export function topicOf(panel: DashboardPanel): Topic {
  const rows = panel.rows.map((row) => ({ ...row, note: "" }));
  return { title: panel.title, panels: [{ ...panel, rows }] };
}
