import type { ReactNode } from "react";
import styles from "./debrief.module.css";

/** A titled section of a debrief, with optional controls in `side`. */
export function Part(props: { title: string; side?: ReactNode; children: ReactNode }) {
  return (
    <section className={styles.part}>
      <header>
        <h3>{props.title}</h3>
        {props.side}
      </header>
      {props.children}
    </section>
  );
}
