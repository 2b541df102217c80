import type { ReactNode } from "react";
import type { Schema } from "../api/client";
import { quantity } from "../base/quantity";
import styles from "./figure.module.css";
import { Severity } from "./severity";

/** A headline value with its severity and target. */
export function Figure(props: {
  label: ReactNode;
  /** In the base unit; null if unknown. */
  value: number | null;
  unit: string;
  severity: Schema<"Severity">;
  target?: string;
  /** Shown as a tooltip. */
  query?: string;
}) {
  return (
    <div className={styles.figure} title={props.query}>
      <span className={styles.label}>{props.label}</span>
      <span className={styles.value}>
        {quantity(props.value, props.unit)} <Severity level={props.severity} iconOnly />
      </span>
      {props.target && <span className={styles.target}>{props.target}</span>}
    </div>
  );
}
