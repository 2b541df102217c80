import type { ReactNode } from "react";
import { Link } from "wouter";
import { absoluteUrl } from "../../base/base-path";
import { useNextLesson } from "../../state/lessons";
import styles from "./home.module.css";

/** The four jobs. Each card is one link. */
export function Jobs() {
  const lesson = useNextLesson();
  const course = lesson ? `/course?lesson=${encodeURIComponent(lesson.name)}` : "/course";
  return (
    <nav className={styles.jobs} aria-label="Jobs">
      <Link href={course}>
        <Job
          title="Train on-call engineers"
          action={lesson ? `Next lesson: ${lesson.title}` : "Take the course"}
        >
          Take short lessons. Then get paged, find a hidden fault, and receive a debrief.
        </Job>
      </Link>
      <Link href="/system">
        <Job title="Validate alerts" action="Audit your monitoring">
          Find the Prometheus alerts that cannot fire, and the failures that page nobody.
        </Job>
      </Link>
      <Link href="/incidents">
        <Job title="Replay an incident" action="Import a postmortem">
          Turn a postmortem into a replay, and test your rules and action items on it.
        </Job>
      </Link>
      <a href={absoluteUrl("/docs")}>
        <Job title="Control over HTTP" action="Read the API reference">
          Create clusters, inject faults and run PromQL queries from scripts or CI.
        </Job>
      </a>
    </nav>
  );
}

function Job(props: { title: string; action: string; children: ReactNode }) {
  return (
    <>
      <h2>{props.title}</h2>
      <p>{props.children}</p>
      <span className={styles.action}>{props.action}</span>
    </>
  );
}
