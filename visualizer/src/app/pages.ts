import { type ComponentType, lazy, type LazyExoticComponent } from "react";

/** A page that needs no sandbox. */
export interface Page {
  readonly path: string;
  readonly title: string;
  readonly component: LazyExoticComponent<ComponentType>;
}

export const PAGES: readonly Page[] = [
  {
    path: "/",
    title: "Home",
    component: lazy(() => import("../views/library/home-view")),
  },
  {
    path: "/course",
    title: "Course",
    component: lazy(() => import("../views/course/course-view")),
  },
  {
    path: "/scenarios",
    title: "Scenarios",
    component: lazy(() => import("../views/library/library-view")),
  },
  {
    path: "/editor",
    title: "Editor",
    component: lazy(() => import("../views/editor/editor-view")),
  },
  {
    path: "/incidents",
    title: "Incidents",
    component: lazy(() => import("../views/incidents/incidents-view")),
  },
  {
    path: "/rules",
    title: "Rules",
    component: lazy(() => import("../views/rules/rules-view")),
  },
  {
    path: "/team",
    title: "Team",
    component: lazy(() => import("../views/team/team-view")),
  },
];
