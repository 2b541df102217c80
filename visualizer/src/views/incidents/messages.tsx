import { Button, Progress } from "@mantine/core";
import type { ReactNode } from "react";
import type { Schema } from "../../api/client";
import type { Problem } from "../../api/problem";
import { plural } from "../../base/plural";
import styles from "./incidents.module.css";

const MAX_EXPANDED = 4;

export function Failure({ problem }: { problem: Pick<Problem, "message" | "problems"> | null }) {
  return (
    problem && (
      <div role="alert" className={styles.failure}>
        <p>{problem.message}</p>
        {problem.problems.map((each, i) => (
          <code key={i}>{each}</code>
        ))}
      </div>
    )
  );
}

export function Warnings({ lines }: { lines: readonly string[] }) {
  return lines.length === 0 ? null : (
    <details className={styles.warnings} open={lines.length <= MAX_EXPANDED}>
      <summary>{plural(lines.length, "warning")}</summary>
      {lines.map((line, i) => (
        <p key={i}>{line}</p>
      ))}
    </details>
  );
}

/** A list that must be seen. */
export function Notes({ title, lines }: { title: string; lines: readonly string[] }) {
  return lines.length === 0 ? null : (
    <section className={styles.warnings} aria-label={title}>
      <h3>{title}</h3>
      <ul>
        {lines.map((line, i) => (
          <li key={i}>{line}</li>
        ))}
      </ul>
    </section>
  );
}

/** The progress or failure of an analysis, or else its result unless that is outdated. */
export function AnalysisState(props: {
  of: {
    status: Omit<Schema<"IncidentReplay">, "result"> | undefined;
    problem: Problem | null;
    stop: () => void;
  };
  children: ReactNode;
}) {
  const { status, problem, stop } = props.of;
  if (problem) {
    return <Failure problem={problem} />;
  }
  if (status?.outdated) {
    return <p className="dim">The incident has changed since the last simulation.</p>;
  }
  switch (status?.state) {
    case "running":
      return (
        <div className={styles.progress} aria-busy>
          <span>Simulating</span>
          <Progress value={status.percent} aria-label="Simulation progress" />
          <Button
            size="compact-xs"
            variant="subtle"
            onClick={() => {
              stop();
            }}
          >
            Stop
          </Button>
        </div>
      );
    case "failed":
      return <Failure problem={{ message: status.error, problems: [] }} />;
    case "done":
    case "none":
    case undefined:
      return props.children;
  }
}
