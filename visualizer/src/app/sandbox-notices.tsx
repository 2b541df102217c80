import type { ReactNode } from "react";
import type { Problem } from "../api/problem";
import { stopwatch } from "../base/time";
import { useInstant } from "../state/instant";
import { useClock } from "../state/sandbox";
import { useSetback } from "../state/setback";
import styles from "./sandbox-notices.module.css";

/** Why the page does not show what one would expect. */
export function SandboxNotices(props: { problem: Problem | null }) {
  const { problem } = props;
  const { virtualSeconds: now, state, limit, divergence } = useClock();
  const setback = useSetback(now);
  const [at, setAt] = useInstant();
  return (
    <>
      {problem && <Notice>{reason(problem)} What you see is the last that was heard of it.</Notice>}
      {limit !== undefined && <Notice>Paused at a memory limit: {limit}.</Notice>}
      {divergence !== undefined && (
        <Notice>This run differs from the one that was stored: {divergence}.</Notice>
      )}
      {setback !== undefined && (
        <Notice>
          The sandbox had come to {stopwatch(setback, 0)}, and its clock jumped back: the server was
          started again, and lives on from what it had stored.
        </Notice>
      )}
      {at !== undefined && at > now && (
        <Notice>
          {state === "over"
            ? `The run was over before ${stopwatch(at, 0)}. You see its end.`
            : `${stopwatch(at, 0)} is still to come. You see what is now.`}{" "}
          <button
            type="button"
            onClick={() => {
              setAt(undefined);
            }}
          >
            {state === "over" ? "Stay there" : "Stay with now"}
          </button>
        </Notice>
      )}
    </>
  );
}

function reason({ status, message }: Problem): string {
  if (status === 404) {
    return "This sandbox was deleted.";
  }
  return status >= 500 ? "The server does not answer; the page asks again." : message;
}

function Notice(props: { children: ReactNode }) {
  return (
    <p role="alert" className={styles.notice}>
      {props.children}
    </p>
  );
}
