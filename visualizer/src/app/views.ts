import { type ComponentType, lazy, type LazyExoticComponent } from "react";

/** A view of a sandbox. */
export interface View {
  /** The last segment of `/sandboxes/ID/NAME`. */
  readonly name: string;
  readonly title: string;
  readonly component: LazyExoticComponent<ComponentType>;
}

/** In the order of a sandbox without an application. */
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

/** The views of an application, and those about its machines and data stores. */
const OF_APPLICATIONS = ["drill", "services", "alerts", "explore", "dashboards", "timeline"];
const OF_MACHINES = ["cluster", "truth", "time"];

/** A lesson has its terminal below every view, so it needs no workspace. */
const OF_APPLICATION_LESSONS = OF_APPLICATIONS.filter((name) => name !== "drill");

/** The views of the navigation and of its More menu. Their order assigns the keys 1, 2, 3 and so on. */
export function viewsOf(sandbox: {
  hasApplication: boolean;
  isRestricted: boolean;
  isLesson: boolean;
}): {
  main: readonly View[];
  more: readonly View[];
} {
  const named = (names: readonly string[]) =>
    names
      .flatMap((name) => VIEWS.filter((view) => view.name === name))
      .map((view) => (view.name === "drill" ? { ...view, title: "Workspace" } : view));
  if (sandbox.isLesson) {
    return sandbox.hasApplication
      ? { main: named(OF_APPLICATION_LESSONS), more: named(OF_MACHINES) }
      : { main: named(OF_MACHINES), more: named(OF_APPLICATION_LESSONS) };
  }
  if (!sandbox.hasApplication) {
    return { main: VIEWS, more: [] };
  }
  return sandbox.isRestricted
    ? { main: named([...OF_APPLICATIONS, "cluster"]), more: [] }
    : { main: named(OF_APPLICATIONS), more: named(OF_MACHINES) };
}
