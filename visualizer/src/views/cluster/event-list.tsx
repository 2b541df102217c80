import { nodesOf } from "../../api/event-stream";
import { stopwatch } from "../../base/time";
import { useSelectedTime } from "../../state/selected-time";
import { MAX_GAP_SECONDS } from "../../state/event-groups";
import { useClock, useEvents } from "../../state/sandbox";
import { EventText } from "../../widgets/event-text";
import { Panel } from "../../widgets/panel";
import { digest } from "./digest";
import styles from "./cluster.module.css";

const MAX_LINES = 200;

/** The events, newest first. */
export function EventList(props: { node: string | undefined; until: number | undefined }) {
  const { eventGroups, problem } = useEvents();
  const clock = useClock();
  const [selectedTime] = useSelectedTime();
  const at = props.until ?? selectedTime;
  const shown = digest(
    eventGroups
      .filter(({ event }) => at === undefined || event.at <= at)
      .filter(({ event }) => props.node === undefined || nodesOf(event).includes(props.node)),
    MAX_LINES,
  );
  return (
    <Panel
      title="Events"
      side={<span className="dim">{props.node ?? "all nodes"}</span>}
      flush
      className={styles.events}
    >
      {problem && <p className={styles.none}>{problem.message}</p>}
      {shown.length === 0 && !problem && <p className={styles.none}>No events yet.</p>}
      {/* Focusable, so that arrow keys scroll. */}
      <ol tabIndex={0}>
        {shown.map(({ event, count, until, nodes }) => (
          <li key={event.id} className={styles.event}>
            <time>{stopwatch(event.at)}</time>
            <EventText event={event} />
            {count > 1 && until <= (props.until ?? Infinity) && (
              <span
                className={
                  until < (at ?? clock.virtualSeconds) - MAX_GAP_SECONDS ? "dim" : undefined
                }
                title={`Repeated until ${stopwatch(until)}`}
              >
                ×{count.toLocaleString("en")}
                {nodes.size > 1 && <small>{nodes.size} nodes</small>}
              </span>
            )}
          </li>
        ))}
      </ol>
    </Panel>
  );
}
