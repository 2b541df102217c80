import { Remark } from "../../widgets/remark";
import styles from "./explore.module.css";

/** What the server thinks of a query: above all why it never finds anything. */
export function Notes(props: {
  notes: readonly string[];
  /** Whether there is an answer all the same. */
  hasAnswer: boolean;
}) {
  return (
    props.notes.length > 0 && (
      <section className={styles.notes} role="status">
        <h2>{props.hasAnswer ? "Query warnings" : "Why the result is empty"}</h2>
        {props.notes.map((note) => (
          <Remark key={note} text={note} />
        ))}
      </section>
    )
  );
}
