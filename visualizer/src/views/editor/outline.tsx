import { useElementSize } from "@mantine/hooks";
import type { Schema } from "../../api/client";
import { plural } from "../../base/plural";
import { duration, stopwatch } from "../../base/time";
import { ticks, timeScale } from "../../base/time-scale";
import styles from "./editor.module.css";
import { spans } from "./spans";

const LABEL_WIDTH = 64;

/** A preview of a scenario's nodes and faults. */
export function Outline(props: { outline: Schema<"ScenarioOutline"> }) {
  const { name, durationSeconds, nodes, expectations, faults } = props.outline;
  const { ref: box, width } = useElementSize<HTMLDivElement>();
  const scale = timeScale([0, durationSeconds], width);
  return (
    <div className={styles.outline}>
      <p>
        <b>{name}</b> runs for {duration(durationSeconds)} on{" "}
        {Object.entries(nodes)
          .map(([role, count]) => plural(count, `${role} node`))
          .join(", ")}
        . {expectations === 0 ? "It defines no expectations." : null}
        {expectations > 0 && `It checks ${plural(expectations, "expectation")}.`}
      </p>
      <div ref={box} className={styles.axis} aria-hidden>
        {ticks(scale.span, width / LABEL_WIDTH)
          .filter((at) => scale.x(at) < width - LABEL_WIDTH / 2)
          .map((at) => (
            <span key={at} style={{ left: scale.x(at) }}>
              {stopwatch(at, 0)}
            </span>
          ))}
      </div>
      {faults.length === 0 && <p className="dim">No faults are scheduled.</p>}
      <ol>
        {faults.map((fault, i) => (
          <li key={i}>
            <code>{fault.command}</code> <span className="dim">{when(fault)}</span>
            <svg width="100%" height="6" aria-hidden>
              {spans(fault, durationSeconds).map(([from, to]) => (
                <rect
                  key={from}
                  x={scale.x(from)}
                  width={Math.max(scale.x(to) - scale.x(from), 3)}
                  height="6"
                />
              ))}
            </svg>
          </li>
        ))}
      </ol>
    </div>
  );
}

function when(fault: Schema<"ScenarioOutline">["faults"][number]): string {
  const { atSeconds, latestSeconds, forSeconds, everySeconds } = fault;
  return [
    latestSeconds === undefined
      ? `at ${stopwatch(atSeconds, 0)}`
      : `between ${stopwatch(atSeconds, 0)} and ${stopwatch(latestSeconds, 0)}`,
    ...(forSeconds === undefined ? [] : [`for ${duration(forSeconds)}`]),
    ...(everySeconds === undefined ? [] : [`repeating every ${duration(everySeconds)}`]),
  ].join(", ");
}
