import { stopwatch } from "../../base/time";
import { useEvents } from "../../state/sandbox";
import { type Action, actionsOf } from "./actions";
import styles from "./drill.module.css";

/** The faults and operator actions, hidden from trainees. */
export function ActionLog() {
  const { eventGroups, hasGap } = useEvents();
  const actions = actionsOf(eventGroups);
  return (
    <section>
      <h2>Faults and operator actions</h2>
      {actions.length === 0 && <p className="dim">No faults have been injected yet.</p>}
      <ol className={styles.actionList}>
        {actions.map((action) => (
          <li key={action.id} className={action.until === undefined ? undefined : "dim"}>
            <time>{stopwatch(action.at, 0)}</time>
            <span>
              {action.text}
              {outcome(action)}
            </span>
          </li>
        ))}
      </ol>
      {hasGap && <p className="dim">Older faults are listed only in the score.</p>}
    </section>
  );
}

function outcome({ until, refused, hasFailed }: Action): string {
  if (hasFailed) {
    return ", answered with an error";
  }
  if (refused !== undefined) {
    return `, rejected: ${refused}`;
  }
  return until === undefined ? "" : `, until ${stopwatch(until, 0)}`;
}
