import type { ReactNode } from "react";
import { stopwatch } from "../base/time";
import styles from "./entries.module.css";

/** A list of what responders said, each with its time. */
export function Entries(props: { label: string; of: readonly { at: number; text: ReactNode }[] }) {
  return (
    <ol className={styles.entries} aria-live="polite" aria-label={props.label}>
      {props.of.map(({ at, text }, i) => (
        <li key={props.of.length - i}>
          <time>{stopwatch(at, 0)}</time> {text}
        </li>
      ))}
    </ol>
  );
}
