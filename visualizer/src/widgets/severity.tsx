import type { Schema } from "../api/client";
import styles from "./severity.module.css";

type Level = Schema<"Severity">;

/** Each level has its own shape, for color-blind users. */
const ICONS: Readonly<Record<Level, { shape: string; word: string }>> = {
  none: { shape: "○", word: "no data" },
  ok: { shape: "●", word: "ok" },
  warn: { shape: "▲", word: "warning" },
  alert: { shape: "◆", word: "alert" },
  page: { shape: "■", word: "page" },
};

/** A severity icon and label. With `iconOnly`, the label is for screen readers. */
export function Severity(props: { level: Level; word?: string; iconOnly?: boolean }) {
  const icon = ICONS[props.level];
  const word = props.word ?? icon.word;
  return (
    <span className={styles[props.level]} title={props.iconOnly ? word : undefined}>
      <span aria-hidden>{icon.shape}</span>
      <span className={props.iconOnly ? "sr-only" : styles.word}>{word}</span>
    </span>
  );
}

export function severityOfLog(level: string): Level {
  switch (level.toLowerCase()) {
    case "warn":
    case "warning":
      return "warn";
    case "error":
      return "alert";
    case "fatal":
    case "panic":
    case "critical":
      return "page";
    default:
      return "none";
  }
}
