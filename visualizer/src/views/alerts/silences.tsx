import { Button } from "@mantine/core";
import type { ReactNode } from "react";
import type { Schema } from "../../api/client";
import { duration, stopwatch } from "../../base/time";
import { formatMatchers } from "../../state/matchers";
import { useDeletion } from "../../state/mutations";
import { useClock } from "../../state/sandbox";
import { silenceStateAt } from "../../state/silences";
import { Panel } from "../../widgets/panel";
import { SilenceButton, MatchingAlerts } from "../../widgets/silence-button";
import styles from "./alerts.module.css";

/** The active, pending and expired silences. */
export function Silences(props: { silences: readonly Schema<"Silence">[] }) {
  const { virtualSeconds: now } = useClock();
  const inState = (state: ReturnType<typeof silenceStateAt>) =>
    props.silences.filter((silence) => silenceStateAt(silence, now) === state);
  const active = inState("active").sort((a, b) => a.until - b.until);
  const pending = inState("pending").sort((a, b) => a.from - b.from);
  const expired = inState("over").sort((a, b) => b.until - a.until);
  return (
    <Panel
      title={active.length === 0 ? "Silences" : `Silences: ${active.length} active`}
      side={
        <SilenceButton matchers={[]} about="New silence">
          New
        </SilenceButton>
      }
      flush
    >
      {active.length === 0 && <p className={styles.none}>No active silences.</p>}
      <ul>
        {active.map((silence) => (
          <Silence
            key={silence.id}
            silence={silence}
            when={`${remaining(silence.until - now)} left`}
          >
            <MatchingAlerts matchers={silence.matchers} />
          </Silence>
        ))}
        {pending.map((silence) => (
          <Silence
            key={silence.id}
            silence={silence}
            when={`pending: starts in ${remaining(silence.from - now)}, for ${duration(silence.until - silence.from)}`}
          />
        ))}
      </ul>
      {expired.length > 0 && (
        <details className={styles.over}>
          <summary>{expired.length} expired</summary>
          <ul>
            {expired.map((silence) => (
              <Silence
                key={silence.id}
                silence={silence}
                when={`expired at ${stopwatch(silence.until, 0)}`}
                isOver
              />
            ))}
          </ul>
        </details>
      )}
    </Panel>
  );
}

function remaining(seconds: number): string {
  return duration(Math.ceil(seconds));
}

function Silence(props: {
  silence: Schema<"Silence">;
  when: string;
  isOver?: boolean;
  children?: ReactNode;
}) {
  const { silence } = props;
  const matchers = formatMatchers(silence.matchers);
  return (
    <li className={styles.silence}>
      <div>
        <code>{matchers}</code>
        <p>
          {props.when}
          <span className="dim">
            {" "}
            · by {silence.createdBy}
            {silence.comment && `: ${silence.comment}`}
          </span>
        </p>
        {props.children}
      </div>
      {props.isOver ? (
        <SilenceButton
          matchers={silence.matchers}
          comment={silence.comment}
          about={`Recreate silence ${matchers}`}
        >
          Recreate
        </SilenceButton>
      ) : (
        <ExpireButton silence={silence.id} about={matchers} />
      )}
    </li>
  );
}

function ExpireButton(props: { silence: string; about: string }) {
  const removal = useDeletion("/api/sandboxes/{id}/silences/{silence}", { silence: props.silence });
  return (
    <Button
      size="compact-xs"
      variant="default"
      aria-label={`Expire silence ${props.about}`}
      loading={removal.isPending}
      title={removal.error?.message ?? "Resume notifications for these alerts"}
      {...(removal.error ? { color: "red" } : {})}
      onClick={() => {
        removal.mutate();
      }}
    >
      Expire
    </Button>
  );
}
