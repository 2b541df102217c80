import { type Diagram, holdingText, isBlocked, labelOf, type Row, timeOfDay } from "./layout";
import styles from "./writes.module.css";

/** The diagram as text. */
export function Transcript(props: { diagram: Diagram }) {
  const { rows, servers, write } = props.diagram;
  const holdings = servers
    .filter(({ holding }) => holding !== "no-replica")
    .map((server) => `${server.name}: ${holdingText(server, write.value === undefined)}`);
  return (
    <details className={styles.transcript}>
      <summary>The diagram as text</summary>
      <ol>
        {rows.map((row, index) => (
          <li key={index}>{sentence(row)}</li>
        ))}
      </ol>
      <p>What the replicas then have: {holdings.join("; ")}.</p>
    </details>
  );
}

function sentence(row: Row): string {
  const actors = row.from === undefined ? row.node : `${row.from} to ${row.node}`;
  const clock = isBlocked(row) ? "" : ` (${timeOfDay(row.clock)} on ${row.node})`;
  return `${timeOfDay(row.date)}, ${actors}: ${labelOf(row)}${clock}`;
}
