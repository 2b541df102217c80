import { lazy, type ReactNode } from "react";

const ServicesDashboard = lazy(() => import("./services/services-dashboard"));
const TimeDashboard = lazy(() => import("./time/time-dashboard"));
const TruthDashboard = lazy(() => import("./truth/truth-dashboard"));

/** A dashboard whose panels the server evaluates and rates. */
export interface RatedDashboard {
  /** Its prefix keeps it apart from a team's Grafana dashboard of the same name. */
  readonly id: string;
  readonly title: string;
  /** The server's dashboard that it starts with. */
  readonly source: string;
  readonly content: ReactNode;
}

export const RATED_PREFIX = "skew/";

export const RATED: readonly RatedDashboard[] = [
  {
    id: "skew/services",
    title: "Services",
    source: "services",
    content: <ServicesDashboard name="services" />,
  },
  { id: "skew/slo", title: "SLO", source: "slo", content: <ServicesDashboard name="slo" /> },
  { id: "skew/truth", title: "Truth", source: "truth-health", content: <TruthDashboard /> },
  { id: "skew/time", title: "Time", source: "pillars", content: <TimeDashboard /> },
];
