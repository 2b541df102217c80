import type { ReactNode } from "react";
import styles from "./scroll-region.module.css";

/** A keyboard-scrollable container for a wide table. */
export function ScrollRegion(props: { label: string; children: ReactNode }) {
  return (
    <div className={styles.wide} role="region" aria-label={props.label} tabIndex={0}>
      {props.children}
    </div>
  );
}
