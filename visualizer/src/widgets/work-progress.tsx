import { Button, Progress } from "@mantine/core";
import styles from "./work-progress.module.css";

/** How far something is that takes a while, and a way to end it. */
export function WorkProgress(props: {
  done: number;
  of: number;
  /** What is counted. */
  what: string;
  onStop: () => void;
}) {
  const { done, of, what } = props;
  return (
    <div className={styles.progress}>
      <span>
        Completed {what}: {done} of {of}
      </span>
      <Progress value={(100 * done) / of} aria-label={`Completed ${what}`} />
      <Button size="compact-xs" variant="subtle" onClick={props.onStop}>
        Stop
      </Button>
    </div>
  );
}
