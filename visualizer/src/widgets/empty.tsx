import type { ReactNode } from "react";
import styles from "./empty.module.css";

/** An empty state with an explanation. */
export function Empty(props: { title: string; children?: ReactNode }) {
  return (
    <div className={styles.empty}>
      <p className={styles.title}>{props.title}</p>
      {props.children}
    </div>
  );
}
