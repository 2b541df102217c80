import styles from "./cluster.module.css";
import { describeWrite, type Write } from "./write";

/** The caption and legend of the animated write. */
export function WriteNote(props: { write: Write }) {
  const { write } = props;
  return (
    <div className={styles.write}>
      <p>
        <span className="dim">Write in slow motion:</span> <b>{write.coordinator}</b> writes{" "}
        <code>{write.what}</code>; {describeWrite(write)}.
      </p>
      <p className="dim">
        <svg viewBox="0 0 10 10" width={10} height={10} aria-hidden>
          <path d="M0 0h10v10H0z" fill="var(--accent)" />
        </svg>{" "}
        replication request{" "}
        <svg viewBox="0 0 10 10" width={10} height={10} aria-hidden>
          <circle cx={5} cy={5} r={3.5} fill="none" stroke="var(--accent)" strokeWidth={2.5} />
        </svg>{" "}
        acknowledgment <b className={styles.acked}>✓ acked</b> counted toward the quorum{" "}
        <b className={styles.late}>late</b> acked after the quorum
      </p>
    </div>
  );
}
