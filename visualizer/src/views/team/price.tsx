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
        {error.status === 404 && <p>A server keeps a price for 90 days. Ask for it again.</p>}
      </Trouble>
    ) : (
      <p className={styles.hint}>Looking for it ...</p>
    );
  }
  return (
    <div className={styles.price}>
      {!data.over && <WorkProgress done={data.done} of={data.runs} what="runs" onStop={stop} />}
      {data.stoppedSeed !== null && (
        <p className={styles.small}>
          Seed {data.stoppedSeed} is left out: a broken promise stopped its run.
        </p>
      )}
      {data.ledger ? (
        <Accounts ledger={data.ledger} />
      ) : (
        <p className={styles.small}>A price is known once two seeds are done.</p>
      )}
    </div>
  );
}
