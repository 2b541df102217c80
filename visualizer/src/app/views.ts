import { type ComponentType, lazy, type LazyExoticComponent } from "react";

/** A view of a sandbox. */
export interface View {
  /** The last segment of `/sandboxes/ID/NAME`. */
  readonly name: string;
  readonly title: string;
  readonly component: LazyExoticComponent<ComponentType>;
}

/** The views of every sandbox. Their order assigns the keys 1, 2, 3 and so on. */
export const VIEWS: readonly [View, ...View[]] = [
  {
    name: "drill",
    title: "Workspace",
    component: lazy(() => import("../views/drill/drill-view")),
  },
  {
    name: "cluster",
    title: "Cluster",
    component: lazy(() => import("../views/cluster/cluster-view")),
  },
  {
    name: "dashboards",
    title: "Dashboards",
    component: lazy(() => import("../views/dashboards/dashboards-view")),
  },
  {
    name: "alerts",
    title: "Alerts",
    component: lazy(() => import("../views/alerts/alerts-view")),
  },
  {
    name: "explore",
    title: "Explore",
    component: lazy(() => import("../views/explore/explore-view")),
  },
  {
    name: "timeline",
    title: "Timeline",
    component: lazy(() => import("../views/timeline/timeline-view")),
  },
];

/** The view that a run gains when it ends, unless it is a drill or a lesson. */
export const SUMMARY: View = {
  name: "summary",
  title: "Summary",
  component: lazy(() => import("../views/summary/summary-view")),
};
