import { type ComponentType, lazy, type LazyExoticComponent } from "react";
import type { Me } from "../state/me";

/** A page that needs no sandbox. */
export interface Page {
  readonly path: string;
  readonly title: string;
  /** By default, the page is for trainers and admins. */
  readonly isFor?: (me: Me) => boolean;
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
    isFor: () => true,
    component: lazy(() => import("../views/course/course-view")),
  },
  {
    path: "/scenarios",
    title: "Scenarios",
    component: lazy(() => import("../views/library/library-view")),
  },
  {
    path: "/system",
    title: "System",
    component: lazy(() => import("../views/system/system-view")),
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
  {
    path: "/people",
    title: "People",
    isFor: (me) => me.role === "admin" && me.via !== "none",
    component: lazy(() => import("../views/people/people-view")),
  },
];

export function pagesFor(me: Me): Page[] {
  return PAGES.filter((page) => page.isFor?.(me) ?? me.role !== "trainee");
}
