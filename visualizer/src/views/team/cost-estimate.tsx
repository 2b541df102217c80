import { useJob } from "../../state/job";
import { ErrorMessage } from "../../widgets/error-message";
import { JobProgress } from "../../widgets/job-progress";
import { Accounts } from "./accounts";
import styles from "./team.module.css";

/** The progress and result of a decision's cost estimate. */
export function CostEstimate(props: { id: string }) {
  const { data, error, stop } = useJob("debt", props.id);
  if (!data) {
    return error ? (
      <ErrorMessage problem={error}>
        {error.status === 404 && <p>Estimates are retained for 90 days. Run this one again.</p>}
      </ErrorMessage>
    ) : (
      <p className={styles.hint}>Loading…</p>
    );
  }
  return (
    <div className={styles.estimate}>
      {!data.over && <JobProgress done={data.done} of={data.runs} unit="runs" onStop={stop} />}
      {data.error && <p role="alert">The estimate ended early: {data.error}.</p>}
      {data.stoppedSeed !== null && (
        <p className={styles.small}>
          Seed {data.stoppedSeed} is excluded: an invariant violation stopped its run.
        </p>
      )}
      {data.ledger ? (
        <Accounts ledger={data.ledger} />
      ) : (
        <p className={styles.small}>An estimate requires at least two completed seeds.</p>
      )}
    </div>
  );
}
