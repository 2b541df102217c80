import { lazy, type ReactNode } from "react";

const ServicesDashboard = lazy(() => import("./services/services-dashboard"));
const TimeDashboard = lazy(() => import("./time/time-dashboard"));
const TruthDashboard = lazy(() => import("./truth/truth-dashboard"));

/** A dashboard whose panels the server evaluates and rates. */
export interface RatedDashboard {
  /** Its prefix keeps it apart from a team's Grafana dashboard of the same name. */
  readonly id: string;
  readonly title: string;
  /** The server's dashboards that it shows. */
  readonly sources: readonly string[];
  readonly content: ReactNode;
}

export const RATED_PREFIX = "skew/";

export const RATED: readonly RatedDashboard[] = [
  {
    id: "skew/services",
    title: "Services",
    sources: ["services"],
    content: <ServicesDashboard name="services" />,
  },
  { id: "skew/slo", title: "SLO", sources: ["slo"], content: <ServicesDashboard name="slo" /> },
  {
    id: "skew/truth",
    title: "Truth",
    sources: ["truth-health", "truth-audit", "standup"],
    content: <TruthDashboard />,
  },
  {
    id: "skew/time",
    title: "Time",
    sources: ["pillars", "clock-skew", "message-flow", "timeouts", "retry-storm", "logical-clocks"],
    content: <TimeDashboard />,
  },
];
