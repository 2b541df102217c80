import { Button, Progress } from "@mantine/core";
import styles from "./job-progress.module.css";

/** A job's progress bar and stop button. */
export function JobProgress(props: {
  done: number;
  of: number;
  unit: string;
  onStop: () => void;
  stopLabel?: string;
}) {
  const { done, of, unit, stopLabel = "Stop" } = props;
  return (
    <div className={styles.progress}>
      <span>
        Completed {unit}: {done} of {of}
      </span>
      <Progress value={(100 * done) / of} aria-label={`Completed ${unit}`} />
      <Button size="compact-xs" variant="subtle" onClick={props.onStop}>
        {stopLabel}
      </Button>
    </div>
  );
}
