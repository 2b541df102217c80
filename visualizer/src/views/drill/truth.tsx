import { stopwatch } from "../../base/time";
import { useEvents } from "../../state/sandbox";
import { type Deed, deedsOf } from "./deeds";
import styles from "./drill.module.css";

/** What really goes on, which nobody on call is told. */
export function Truth() {
  const { happenings, hasGap } = useEvents();
  const deeds = deedsOf(happenings);
  return (
    <section>
      <h2>Faults and operator actions</h2>
      {deeds.length === 0 && <p className="dim">No faults have been injected yet.</p>}
      <ol className={styles.deeds}>
        {deeds.map((deed) => (
          <li key={deed.id} className={deed.until === undefined ? undefined : "dim"}>
            <time>{stopwatch(deed.at, 0)}</time>
            <span>
              <b>{deed.command}</b> {deed.nodes}
              {outcome(deed)}
            </span>
          </li>
        ))}
      </ol>
      {hasGap && <p className="dim">Older faults are listed only in the score.</p>}
    </section>
  );
}

function outcome({ until, refused }: Deed): string {
  if (refused !== undefined) {
    return `, rejected: ${refused}`;
  }
  return until === undefined ? "" : `, until ${stopwatch(until, 0)}`;
}
