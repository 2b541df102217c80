import { type ComponentType, lazy, type LazyExoticComponent } from "react";
import type { Me } from "../state/me";

/** A page that needs no sandbox. */
export interface Page {
  readonly path: string;
  readonly title: string;
  /** By default, the page is for trainers and admins. */
  readonly isFor?: (me: Me) => boolean;
  /** Whether only links lead to it, and the navigation does not. */
  readonly isUnlisted?: boolean;
  readonly component: LazyExoticComponent<ComponentType>;
}

/** An entry of the top-level navigation, which leads to its first page. */
export interface Job {
  readonly title: string;
  readonly pages: readonly Page[];
}

const HOME: Page = {
  path: "/",
  title: "Home",
  component: lazy(() => import("../views/library/home-view")),
};

const JOBS: readonly Job[] = [
  {
    title: "Training",
    pages: [
      {
        path: "/course",
        title: "Course",
        isFor: () => true,
        component: lazy(() => import("../views/course/course-view")),
      },
      {
        path: "/debrief",
        title: "Debrief",
        isFor: () => true,
        isUnlisted: true,
        component: lazy(() => import("../views/debrief/debrief-view")),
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
    ],
  },
  {
    title: "Alert validation",
    pages: [
      {
        path: "/system",
        title: "System",
        component: lazy(() => import("../views/system/system-view")),
      },
      {
        path: "/rules",
        title: "Rules",
        component: lazy(() => import("../views/rules/rules-view")),
      },
    ],
  },
  {
    title: "Incident replay",
    pages: [
      {
        path: "/incidents",
        title: "Incidents",
        component: lazy(() => import("../views/incidents/incidents-view")),
      },
    ],
  },
  {
    title: "Scenarios",
    pages: [
      {
        path: "/scenarios",
        title: "Library",
        component: lazy(() => import("../views/library/library-view")),
      },
      {
        path: "/editor",
        title: "Editor",
        component: lazy(() => import("../views/editor/editor-view")),
      },
    ],
  },
];

export const PAGES: readonly Page[] = [HOME, ...JOBS.flatMap(({ pages }) => pages)];

export function mayOpen(me: Me, page: Page): boolean {
  return page.isFor?.(me) ?? me.role !== "trainee";
}

/** The jobs in which a user may open a page, with only such pages. */
export function jobsFor(me: Me): Job[] {
  return JOBS.map((job) => ({
    ...job,
    pages: job.pages.filter((page) => mayOpen(me, page) && !page.isUnlisted),
  })).filter(({ pages }) => pages.length > 0);
}
