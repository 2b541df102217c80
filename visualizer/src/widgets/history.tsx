import { stopwatch } from "../base/time";
import { useSeries, useWindow } from "../state/queries";
import type { Reading } from "./dashboard";
import { bounds } from "./limits";
import { LineChart } from "./line-chart";

const STEPS = 60;

/** A chart of a dashboard figure over the selected time range. */
export function History(props: { reading: Reading; label: string }) {
  const { query, unit, value, limits } = props.reading;
  const { data } = useSeries(query, STEPS);
  const [, now] = useWindow();
  const samples = (data?.at ?? [])
    .map((at, i) => ({ at, value: data?.series[0]?.values[i] ?? null }))
    .filter(({ at }) => at < now);
  return (
    <LineChart
      label={props.label}
      // The current value is newer than the last of the evenly spaced samples.
      points={[...samples, { at: now, value }]}
      unit={unit}
      formatTime={(at) => stopwatch(at, 0)}
      bounds={limits ? bounds(limits) : []}
    />
  );
}
