import type { ReactNode } from "react";
import { Link } from "wouter";
import { absoluteUrl } from "../../base/base-path";
import { useNextLesson } from "../../state/lessons";
import styles from "./home.module.css";

/** Paths in a square of 24 units. */
const ICONS = {
  pager: "M4 17h16l-2-3v-4a6 6 0 0 0-12 0v4zM10 20h4",
  threshold: "M3 18l5-2 4-11 4 12 5-1M3 10h3m12 0h3",
  replay: "M4 12a8 8 0 1 0 3-6.2L4 8.5M4 4v4.5h4.5M12 8v4l3 2",
  prompt: "M3 5h18v14H3zM7 9.5l3 2.5-3 2.5M13 15h4",
};

/** The four jobs. Each card is one link. */
export function Jobs() {
  const lesson = useNextLesson();
  const course = lesson ? `/course?lesson=${encodeURIComponent(lesson.name)}` : "/course";
  return (
    <nav className={styles.jobs} aria-label="Jobs">
      <Link href={course}>
        <Job
          icon={ICONS.pager}
          title="Train on-call engineers"
          action={lesson ? `Next lesson: ${lesson.title}` : "Take the course"}
        >
          Get paged, find the hidden fault, and learn from the debrief.
        </Job>
      </Link>
      <Link href="/system">
        <Job icon={ICONS.threshold} title="Validate alerts" action="Audit your monitoring">
          Find the Prometheus alerts that cannot fire, and the failures that page nobody.
        </Job>
      </Link>
      <Link href="/incidents">
        <Job icon={ICONS.replay} title="Replay an incident" action="Import a postmortem">
          Turn a postmortem into a replay, and test your rules and action items on it.
        </Job>
      </Link>
      <a href={absoluteUrl("/docs")}>
        <Job icon={ICONS.prompt} title="Control over HTTP" action="Read the API reference">
          Create clusters, inject faults and run PromQL queries from scripts or CI.
        </Job>
      </a>
    </nav>
  );
}

function Job(props: { icon: string; title: string; action: string; children: ReactNode }) {
  return (
    <>
      <svg className={styles.icon} viewBox="0 0 24 24" aria-hidden>
        <path d={props.icon} />
      </svg>
      <h2>{props.title}</h2>
      <p>{props.children}</p>
      <span className={styles.action}>{props.action}</span>
    </>
  );
}
