import type { Problem } from "../../api/problem";
import { ErrorMessage } from "../../widgets/error-message";
import styles from "./explore.module.css";

/** The error of a failed query; the editor marks its position. */
export function QueryError(props: { problem: Problem }) {
  const { problem } = props;
  return problem.status === 400 || problem.status === 422 ? (
    <p role="alert" className={styles.queryError}>
      <span aria-hidden>◆</span> {problem.message.replace(/^invalid parameter "query": /, "")}
    </p>
  ) : (
    <ErrorMessage problem={problem} />
  );
}
