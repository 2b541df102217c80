import { Button } from "@mantine/core";
import { type StartOptions, useStart } from "../../state/start";
import { ErrorMessage } from "../../widgets/error-message";
import styles from "./home.module.css";

export const SEED = 42;

/** Creates and opens a sandbox, or shows why that failed. */
export function StartButton(props: {
  start: Omit<StartOptions, "seed">;
  seed?: number;
  isPrimary?: boolean;
  /** Tells it from other buttons with the same text. */
  about?: string;
  children: string;
}) {
  const start = useStart();
  return (
    <>
      <Button
        size={props.isPrimary ? "md" : "compact-xs"}
        aria-label={props.about && `${props.children}: ${props.about}`}
        variant={props.isPrimary ? "filled" : "default"}
        loading={start.isPending}
        onClick={() => {
          start.mutate({ ...props.start, seed: props.seed ?? SEED });
        }}
      >
        {props.children}
      </Button>
      {start.error && (
        <div className={styles.error}>
          <ErrorMessage problem={start.error} />
        </div>
      )}
    </>
  );
}
