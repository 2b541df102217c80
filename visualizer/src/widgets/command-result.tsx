import type { Schema } from "../api/client";
import { listNames } from "../state/marks";
import styles from "./fault-injector.module.css";

/** The command that a click has run, and where it took effect. */
export function CommandResult({ title, done }: { title?: string; done: Schema<"Done"> }) {
  const nodes = done.outcome.flatMap((each) => each.nodes?.split(",").filter(Boolean) ?? []);
  const reasons = done.outcome.flatMap((each) => each.reason ?? []).join("; ");
  return (
    <p role="status" className={styles.done}>
      {title !== undefined && `${title}: `}
      <code>{done.command}</code>{" "}
      {done.refused ? `was rejected: ${reasons}` : nodes.length > 0 && `on ${listNames(nodes)}`}
    </p>
  );
}
