import type { ReactNode } from "react";
import type { Schema } from "../api/client";
import styles from "./panel.module.css";
import { Severity } from "./severity";

/** A titled section of a view, with optional controls in `side`. */
export function Panel(props: {
  title: ReactNode;
  side?: ReactNode;
  /** Highlights the panel by severity. */
  level?: Schema<"Severity">;
  id?: string;
  /** Removes the padding, for tables and canvases. */
  flush?: boolean;
  className?: string | undefined;
  children: ReactNode;
}) {
  return (
    <section
      id={props.id}
      className={`${styles.panel ?? ""} ${props.className ?? ""}`}
      data-level={props.level}
    >
      <header className={styles.head}>
        <h2>
          {props.level && <Severity level={props.level} iconOnly />} {props.title}
        </h2>
        {props.side}
      </header>
      <div className={props.flush ? styles.flush : styles.body}>{props.children}</div>
    </section>
  );
}
