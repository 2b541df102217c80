import { useState } from "react";
import { quantity } from "../../base/quantity";
import type { Seconds } from "../../base/time";
import { useWindow } from "../../state/queries";
import { useSelectedTime } from "../../state/selected-time";
import { QueryLink } from "../../widgets/query-link";
import { type Line, TimeSeries, type Tone } from "../../widgets/time-series";
import styles from "./charts.module.css";

/**
 * A chart of the workspace. In place of a legend, its heading has the value of the first line, at
 * the pointer or else at the end, and the name of that line if there are several.
 */
export function SmallChart(props: {
  title: string;
  /** Opens in the Explore view from the title. */
  query: string;
  unit: string;
  /** Undefined while they load. */
  at: readonly Seconds[] | undefined;
  lines: readonly Line[];
  tone?: Tone;
  note?: string | undefined;
  /** Puts the value into a sentence below the title, if the title does not name what it measures. */
  explain?: (value: string) => string;
}) {
  const { title, unit, at, lines, explain } = props;
  const span = useWindow();
  const [, choose] = useSelectedTime();
  const [pointed, point] = useState<number>();
  const [first, second] = lines.filter(({ isThreshold }) => !isThreshold);
  const value = first?.values.at(pointed ?? -1) ?? null;
  const reading = quantity(value, unit);
  const source = second && value !== 0 && value !== null ? first?.name : undefined;
  const note = explain?.(source ? `${reading} on ${source}` : reading) ?? props.note;
  return (
    <div className={styles.chart}>
      <p className={styles.heading}>
        <QueryLink query={props.query}>{title}</QueryLink>
        {!explain && (
          <span className={styles.reading}>
            {source && <span className="dim">{source} </span>}
            <b>{reading}</b>
          </span>
        )}
        {note && <span className={styles.note}>{note}</span>}
      </p>
      {at && (
        <TimeSeries
          isCompact
          label={title}
          at={at}
          lines={lines}
          window={span}
          unit={unit}
          tone={props.tone}
          onChoose={choose}
          onPoint={point}
        />
      )}
    </div>
  );
}
