import { Button } from "@mantine/core";
import { useMutation, useQueryClient } from "@tanstack/react-query";
import { callApi } from "../../api/client";
import type { Problem } from "../../api/problem";
import { duration, stopwatch } from "../../base/time";
import { useClockControl } from "../../state/mutations";
import { useMyName } from "../../state/my-name";
import { type ActivePage, usePager, useSound } from "../../state/pager";
import { useClock, useSandbox } from "../../state/sandbox";
import { Severity } from "../../widgets/severity";
import { SilenceButton } from "../../widgets/silence-button";
import styles from "./drill.module.css";

/**
 * The active pages, with their age and acknowledgment.
 *
 * @param props.help opens the runbook or handbook page of an alert
 * @param props.chart opens the chart of an alert
 */
export function Pager(props: { help: (alert: string) => void; chart: (alert: string) => void }) {
  const pager = usePager();
  const clock = useClock();
  const { isLesson } = useSandbox();
  const [sound, setSound] = useSound();
  const isOver = clock.state === "over";
  const active = isOver ? [] : pager?.active;
  const since = (at: number) => duration(Math.max(Math.round(clock.virtualSeconds - at), 0));
  return (
    <section className={styles.pager} aria-label="Pager">
      <ul aria-live="assertive">
        {active?.map((each) => (
          <li
            key={each.name}
            className={
              each.by === undefined && each.silence === undefined ? styles.open : undefined
            }
          >
            <Severity
              level={each.silence ? "none" : "page"}
              word={each.silence ? "silenced" : "page"}
              iconOnly
            />
            <b>{each.name}</b>
            <Summary of={each} />
            <span className="dim" title={`Paged at ${stopwatch(each.at, 0)}`}>
              {since(each.at)} ago
            </span>
            <button
              type="button"
              className={styles.link}
              aria-label={`Chart of ${each.name}`}
              onClick={() => {
                props.chart(each.name);
              }}
            >
              Chart
            </button>
            <button
              type="button"
              className={styles.link}
              onClick={() => {
                props.help(each.name);
              }}
            >
              Open runbook
            </button>
            {each.by === undefined ? (
              <Acknowledge page={each} />
            ) : (
              <span>acknowledged by {each.by}</span>
            )}
            {each.silence ? (
              <span className="dim" title={each.silence.comment}>
                silenced by {each.silence.createdBy},{" "}
                {duration(Math.max(Math.ceil(each.silence.until - clock.virtualSeconds), 0))} left
              </span>
            ) : (
              <SilenceButton
                about={`Silence ${each.name}`}
                matchers={[{ name: "alertname", value: each.name }]}
              >
                Silence
              </SilenceButton>
            )}
          </li>
        ))}
      </ul>
      {pager && active?.length === 0 && (
        <span className="dim">
          {isOver
            ? "The run has ended."
            : pager.last === undefined
              ? "No pages yet."
              : `No active pages. The last page was ${since(pager.last)} ago.`}
        </span>
      )}
      {clock.state === "paused" && !isLesson && <Paused />}
      <button
        type="button"
        className={styles.link}
        aria-pressed={sound}
        title="Shortcut: s"
        onClick={() => {
          setSound(!sound);
        }}
      >
        {sound ? "Sound: on" : "Sound: off"}
      </button>
    </section>
  );
}

/** Explains why commands and faults have no effect yet. */
function Paused() {
  const order = useClockControl();
  return useSandbox().isTrainer ? (
    <Button
      size="compact-xs"
      variant="default"
      onClick={() => {
        order({ action: "resume" });
      }}
    >
      Paused: run the clock
    </Button>
  ) : (
    <b role="status">The clock is paused.</b>
  );
}

function Summary(props: { of: ActivePage }) {
  const [first = "", ...others] = props.of.alerts.map((alert) => alert.summary);
  return (
    <span className={styles.summary} title={[first, ...others].join("\n")}>
      {first}
      {others.length > 0 && `, and ${others.length} more`}
    </span>
  );
}

function Acknowledge(props: { page: ActivePage }) {
  const { id, details } = useSandbox();
  const [name] = useMyName();
  const queries = useQueryClient();
  const acknowledge = useMutation<unknown, Problem>({
    mutationFn: () =>
      Promise.all(
        props.page.alerts.map(({ fingerprint }) =>
          callApi(
            "/api/sandboxes/{id}/alerts/{fingerprint}/acknowledge",
            {
              ...details,
              path: { ...details.path, fingerprint },
              body: { by: name.trim() || "on-call" },
            },
            "post",
          ),
        ),
      ),
    onSettled: () => queries.invalidateQueries({ queryKey: [id, "alerts"] }),
  });
  return (
    <Button
      size="compact-xs"
      loading={acknowledge.isPending}
      title={acknowledge.error?.message}
      onClick={() => {
        acknowledge.mutate();
      }}
    >
      {acknowledge.error ? "Try again" : "Acknowledge"}
    </Button>
  );
}
