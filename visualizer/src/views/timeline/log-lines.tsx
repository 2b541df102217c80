import { SegmentedControl } from "@mantine/core";
import { useEffect, useRef, useState } from "react";
import { callApi } from "../../api/client";
import { stopwatch } from "../../base/time";
import { useSelectedTime } from "../../state/selected-time";
import { useAtTime } from "../../state/queries";
import { useClock } from "../../state/sandbox";
import { useSeek } from "../../state/scrub";
import { Panel } from "../../widgets/panel";
import { Severity, severityOfLog } from "../../widgets/severity";
import { ErrorMessage } from "../../widgets/error-message";
import styles from "./log-lines.module.css";

type Level = "info" | "warn";

/** The log around the selected time, newest first. */
export function LogLines() {
  const now = useClock().virtualSeconds;
  const [chosen] = useSelectedTime();
  const at = chosen !== undefined && chosen <= now ? chosen : undefined;
  const seek = useSeek();
  const [level, setLevel] = useState<Level>("info");
  const { data, error } = useAtTime(["log", level], (details) =>
    callApi("/api/sandboxes/{id}/log", { ...details, query: { ...details.query, level } }),
  );
  const here = useRef<HTMLLIElement>(null);
  const cutoff = at ?? Infinity;
  useEffect(() => {
    // Scrolls only the list, not the page.
    const list = here.current?.parentElement;
    if (list && here.current) {
      list.scrollTop = here.current.offsetTop - list.clientHeight / 3;
    }
  }, [at, data]);
  const lines = [...(data?.lines ?? [])].reverse();
  const later = lines.filter((line) => line.at > cutoff);
  const rows = (some: typeof lines) =>
    some.map((line) => (
      <li key={line.id} className={styles.line}>
        <button
          type="button"
          title={line.timestamp}
          onClick={() => {
            seek(line.at);
          }}
        >
          {stopwatch(line.at, 3)}
        </button>
        <LevelIcon level={line.level} />
        <span>
          <b>{line.node}:</b> {line.message}
        </span>
      </li>
    ));
  return (
    <Panel
      title="Log"
      flush
      className={styles.panel}
      side={
        <SegmentedControl
          size="xs"
          aria-label="Log level"
          value={level}
          onChange={setLevel}
          data={[
            { value: "info", label: "All" },
            { value: "warn", label: "Warnings" },
          ]}
        />
      }
    >
      {error && !data && <ErrorMessage problem={error} />}
      <ol className={styles.lines} tabIndex={0} aria-label="Log lines, newest first">
        {rows(later)}
        {at !== undefined && (
          <>
            <li ref={here} aria-hidden />
            <li className={styles.here}>{stopwatch(at, 3)}</li>
          </>
        )}
        {rows(lines.slice(later.length))}
        {data?.lines.length === 0 && <li className={styles.none}>No log lines up to this time.</li>}
      </ol>
    </Panel>
  );
}

function LevelIcon(props: { level: string }) {
  const severity = severityOfLog(props.level);
  return severity === "none" ? <span /> : <Severity level={severity} word={props.level} iconOnly />;
}
