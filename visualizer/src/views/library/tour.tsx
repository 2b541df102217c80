import { Button } from "@mantine/core";
import { useStart } from "../../state/start";
import { ErrorMessage } from "../../widgets/error-message";
import styles from "./home.module.css";

/** The run that the README's first command prints. */
const RUN = { scenario: "partition-and-skew", seed: 1, speed: 5 };

/** Plays a short scenario, so that a new user sees the simulation before choosing a job. */
export function Tour() {
  const start = useStart();
  return (
    <div className={styles.tour}>
      <Button
        size="xs"
        loading={start.isPending}
        onClick={() => {
          start.mutate(RUN);
        }}
      >
        Watch a partition and a wrong clock
      </Button>
      {start.error && <ErrorMessage problem={start.error} />}
    </div>
  );
}
