import { ActionIcon, Button, Tooltip } from "@mantine/core";
import { useMutation, useQueryClient } from "@tanstack/react-query";
import { useState } from "react";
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
 * @param props.isBrief shows only the newest page until the user asks for the others
 */
export function Pager(props: PageActions & { isBrief: boolean }) {
  const pager = usePager();
  const clock = useClock();
  const { isLesson } = useSandbox();
  const [isExpanded, setExpanded] = useState(false);
  if (clock.state === "over") {
    return null;
  }
  const active = pager?.active ?? [];
  const shown = props.isBrief && !isExpanded ? active.slice(-1) : active;
  return (
    <section className={styles.pager} aria-label="Pager">
      <ul aria-live="assertive">
        {shown.map((page) => (
          <PageRow key={page.name} page={page} help={props.help} chart={props.chart} />
        ))}
      </ul>
      {pager && active.length === 0 && (
        <span className="dim">
          {pager.last === undefined
            ? "No pages yet."
            : `No active pages. The last page was ${since(pager.last, clock.virtualSeconds)} ago.`}
        </span>
      )}
      {props.isBrief && active.length > 1 && (
        <button
          type="button"
          className={styles.link}
          aria-expanded={isExpanded}
          onClick={() => {
            setExpanded(!isExpanded);
          }}
        >
          {isExpanded ? "Show fewer" : `${active.length - 1} more`}
        </button>
      )}
      {clock.state === "paused" && !isLesson && !props.isBrief && <Paused />}
      {!props.isBrief && <SoundButton />}
    </section>
  );
}

interface PageActions {
  /** Opens the runbook or handbook page of an alert. */
  readonly help: (alert: string) => void;
  /** Opens the chart of an alert. */
  readonly chart: (alert: string) => void;
}

const since = (at: number, now: number) => duration(Math.max(Math.round(now - at), 0));

function PageRow({ page, help, chart }: PageActions & { page: ActivePage }) {
  const now = useClock().virtualSeconds;
  const { name, at, by, silence } = page;
  return (
    <li className={by === undefined && silence === undefined ? styles.open : undefined}>
      <span className={styles.summary}>
        <Severity level={silence ? "none" : "page"} word={silence ? "silenced" : "page"} iconOnly />{" "}
        <button
          type="button"
          className={`${styles.link ?? ""} ${styles.alertName ?? ""}`}
          aria-label={`Chart of ${name}`}
          title="Show its chart"
          onClick={() => {
            chart(name);
          }}
        >
          {name}
        </button>{" "}
        <Summary of={page} />{" "}
        <span className="dim unbroken" title={`Paged at ${stopwatch(at, 0)}`}>
          {since(at, now)} ago
        </span>
      </span>
      <span className={styles.actions}>
        {by === undefined ? <Acknowledge page={page} /> : <span>acknowledged by {by}</span>}
        <Button
          size="compact-xs"
          variant="default"
          onClick={() => {
            help(name);
          }}
        >
          Open runbook
        </Button>
        {silence ? (
          <span className="dim" title={silence.comment}>
            silenced by {silence.createdBy}, {duration(Math.max(Math.ceil(silence.until - now), 0))}{" "}
            left
          </span>
        ) : (
          <SilenceButton about={`Silence ${name}`} matchers={[{ name: "alertname", value: name }]}>
            Silence
          </SilenceButton>
        )}
      </span>
    </li>
  );
}

function SoundButton() {
  const [sound, setSound] = useSound();
  return (
    <Tooltip label={`Turn the sound ${sound ? "off" : "on"} (s)`}>
      <ActionIcon
        size="sm"
        variant="subtle"
        color="gray"
        aria-label="Sound"
        aria-pressed={sound}
        onClick={() => {
          setSound(!sound);
        }}
      >
        <svg aria-hidden width={16} height={16} fill="none" stroke="var(--dim)" strokeWidth={1.3}>
          <path d="M1.5 6v4h2.5l3.5 3V3L4 6z" />
          <path d={sound ? "M10 5.5q2 2.5 0 5M12 3.5q4 4.5 0 9" : "m10.5 6 4 4m0-4-4 4"} />
        </svg>
      </ActionIcon>
    </Tooltip>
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
    <span title={[first, ...others].join("\n")}>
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
