import { type ComponentType, lazy, type LazyExoticComponent } from "react";

/** A view of a sandbox. */
export interface View {
  /** The last segment of `/sandboxes/ID/NAME`. */
  readonly name: string;
  readonly title: string;
  readonly component: LazyExoticComponent<ComponentType>;
}

/** In navigation order, which also assigns the keys 1, 2, 3 and so on. */
export const VIEWS: readonly [View, ...View[]] = [
  {
    name: "cluster",
    title: "Cluster",
    component: lazy(() => import("../views/cluster/cluster-view")),
  },
  {
    name: "timeline",
    title: "Timeline",
    component: lazy(() => import("../views/timeline/timeline-view")),
  },
  {
    name: "truth",
    title: "Truth",
    component: lazy(() => import("../views/truth/truth-view")),
  },
  {
    name: "time",
    title: "Time",
    component: lazy(() => import("../views/time/time-view")),
  },
  {
    name: "explore",
    title: "Explore",
    component: lazy(() => import("../views/explore/explore-view")),
  },
  {
    name: "alerts",
    title: "Alerts",
    component: lazy(() => import("../views/alerts/alerts-view")),
  },
  {
    name: "drill",
    title: "Drill",
    component: lazy(() => import("../views/drill/drill-view")),
  },
  {
    name: "dashboards",
    title: "Dashboards",
    component: lazy(() => import("../views/dashboards/dashboards-view")),
  },
  {
    name: "services",
    title: "Services",
    component: lazy(() => import("../views/services/services-view")),
  },
];
