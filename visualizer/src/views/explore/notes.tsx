import { QueryWarning } from "../../widgets/query-warning";
import styles from "./explore.module.css";

/** The server's warnings about a query, such as why its result is empty. */
export function Notes(props: { notes: readonly string[]; hasResult: boolean }) {
  return (
    props.notes.length > 0 && (
      <section className={styles.notes} role="status">
        <h2>{props.hasResult ? "Query warnings" : "Why the result is empty"}</h2>
        {props.notes.map((note) => (
          <QueryWarning key={note} text={note} />
        ))}
      </section>
    )
  );
}
