import { useWork } from "../../state/work";
import { Trouble } from "../../widgets/trouble";
import { WorkProgress } from "../../widgets/work-progress";
import { Accounts } from "./accounts";
import styles from "./team.module.css";

/** How far the pricing of a decision is, and what is known by now. */
export function Price(props: { id: string }) {
  const { data, error, stop } = useWork("debt", props.id);
  if (!data) {
    return error ? (
      <Trouble problem={error}>
        {error.status === 404 && <p>Estimates are retained for 90 days. Run this one again.</p>}
      </Trouble>
    ) : (
      <p className={styles.hint}>Loading…</p>
    );
  }
  return (
    <div className={styles.price}>
      {!data.over && <WorkProgress done={data.done} of={data.runs} what="runs" onStop={stop} />}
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
