import { Button } from "@mantine/core";
import type { ReactNode } from "react";
import type { Schema } from "../../api/client";
import { duration, stopwatch } from "../../base/time";
import { formatMatchers } from "../../state/matchers";
import { useRemoval } from "../../state/orders";
import { useClock } from "../../state/sandbox";
import { stageAt } from "../../state/silences";
import { Panel } from "../../widgets/panel";
import { Silencing, Taken } from "../../widgets/silencing";
import styles from "./alerts.module.css";

/** What nobody wants to hear for a while: now, later, and what is over. */
export function Silences(props: { silences: readonly Schema<"Silence">[] }) {
  const { virtualSeconds: now } = useClock();
  const at = (stage: ReturnType<typeof stageAt>) =>
    props.silences.filter((silence) => stageAt(silence, now) === stage);
  const active = at("active").sort((a, b) => a.until - b.until);
  const pending = at("pending").sort((a, b) => a.from - b.from);
  const over = at("over").sort((a, b) => b.until - a.until);
  return (
    <Panel
      title={active.length === 0 ? "Silences" : `Silences: ${active.length} active`}
      side={
        <Silencing matchers={[]} about="New silence">
          New
        </Silencing>
      }
      flush
    >
      {active.length === 0 && <p className={styles.none}>No active silences.</p>}
      <ul>
        {active.map((silence) => (
          <Silence key={silence.id} silence={silence} when={`${left(silence.until - now)} left`}>
            <Taken matchers={silence.matchers} />
          </Silence>
        ))}
        {pending.map((silence) => (
          <Silence
            key={silence.id}
            silence={silence}
            when={`pending: starts in ${left(silence.from - now)}, for ${duration(silence.until - silence.from)}`}
          />
        ))}
      </ul>
      {over.length > 0 && (
        <details className={styles.over}>
          <summary>{over.length} expired</summary>
          <ul>
            {over.map((silence) => (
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

/** What is left of a time; never none while there is some. */
function left(seconds: number): string {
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
        <Silencing
          matchers={silence.matchers}
          comment={silence.comment}
          about={`Recreate silence ${matchers}`}
        >
          Recreate
        </Silencing>
      ) : (
        <End silence={silence.id} about={matchers} />
      )}
    </li>
  );
}

function End(props: { silence: string; about: string }) {
  const removal = useRemoval("/api/sandboxes/{id}/silences/{silence}", { silence: props.silence });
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
