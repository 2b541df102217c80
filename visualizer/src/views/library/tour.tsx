import styles from "./home.module.css";
import { StartButton } from "./start-button";

/**
 * Plays the short run that the README's first command prints, so that a new user sees the
 * simulation before choosing a job.
 */
export function Tour() {
  return (
    <div className={styles.tour}>
      <StartButton start={{ scenario: "partition-and-skew", speed: 5 }} seed={1} isPrimary>
        Watch a partition and a wrong clock
      </StartButton>
    </div>
  );
}
