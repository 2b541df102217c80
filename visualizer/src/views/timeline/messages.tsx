import { Loader, SegmentedControl } from "@mantine/core";
import { useDebouncedValue } from "@mantine/hooks";
import { useState } from "react";
import { ask } from "../../api/client";
import { seriesColour } from "../../base/palette";
import { duration, type Seconds, stopwatch } from "../../base/time";
import type { Span } from "../../base/time-scale";
import { useInstant } from "../../state/instant";
import { useOnce } from "../../state/questions";
import { useClock } from "../../state/sandbox";
import { useGo } from "../../state/scrub";
import { Empty } from "../../widgets/empty";
import { Trouble } from "../../widgets/trouble";
import { arrowsOf, familiesOf } from "./lamport";
import { LamportDiagram } from "./lamport-diagram";
import styles from "./messages.module.css";

/** Whoever only passes by does not have the history lived through again. */
const PATIENCE_MILLIS = 500;

/** What one looks for first; all at once hide each other. */
const FIRST = ["raft", "replication", "service", "store", "client"];

/** Who sent what to whom around the instant that the page shows. */
export function Messages() {
  const now = useClock().virtualSeconds;
  const [at] = useInstant();
  const go = useGo();
  const [zoom, setZoom] = useState<"1" | "0.1">("1");
  const [wanted, setWanted] = useState<ReadonlyMap<string, boolean>>(new Map());
  const second = Math.floor(at ?? 0);
  const [settled] = useDebouncedValue(second, PATIENCE_MILLIS);
  const { data, error } = useOnce(
    ["messages", settled],
    (details) =>
      ask("/api/sandboxes/{id}/network", {
        ...details,
        query: { from: String(settled), to: String(settled + 1) },
      }).then(arrowsOf),
    at !== undefined && settled + 1 <= now,
  );
  if (at === undefined || second + 1 > now) {
    return (
      <Empty title="Select a past time to see its messages">
        <p>Click the timeline above, or</p>
        <button
          type="button"
          className={styles.link}
          onClick={() => {
            go(Math.max(Math.floor(now) - 1, 0));
          }}
        >
          show the most recent second
        </button>
      </Empty>
    );
  }
  if (error) {
    return <Trouble problem={error} />;
  }
  if (!data || settled !== second) {
    return (
      <p className={styles.waiting} role="status">
        <Loader size="xs" /> Replaying the run up to {stopwatch(second + 1, 0)}.
      </p>
    );
  }
  const families = familiesOf(data);
  const first = FIRST.find((family) => families.has(family));
  const isShown = (family: string) => wanted.get(family) ?? family === first;
  const colours = new Map([...families.keys()].sort().map((name, i) => [name, seriesColour(i)]));
  const shown = data.filter(({ family }) => isShown(family));
  return (
    <div className={styles.messages}>
      <div className={styles.controls}>
        {[...families].map(([family, count]) => (
          <label key={family}>
            <input
              type="checkbox"
              checked={isShown(family)}
              style={{ accentColor: colours.get(family) }}
              onChange={(event) => {
                setWanted(new Map([...wanted, [family, event.currentTarget.checked]]));
              }}
            />
            {family} <span className="dim">{count}</span>
          </label>
        ))}
        <SegmentedControl
          size="xs"
          aria-label="Time range"
          value={zoom}
          onChange={setZoom}
          data={[
            { value: "1", label: "1s" },
            { value: "0.1", label: duration(0.1) },
          ]}
        />
      </div>
      <LamportDiagram
        arrows={shown}
        span={spanAround(at, Number(zoom))}
        at={at}
        colours={colours}
        go={go}
      />
    </div>
  );
}

/** The whole second, or the tenth of it. */
function spanAround(at: Seconds, length: Seconds): Span {
  const from = Math.floor(at / length + 1e-6) * length;
  return [from, from + length];
}
