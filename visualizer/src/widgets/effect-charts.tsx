import { useMemo } from "react";
import type { Seconds } from "../base/time";
import { useEffects } from "../state/effects";
import { useClock, useSandbox } from "../state/sandbox";
import { useSelectedTime } from "../state/selected-time";
import { StepMarkers } from "./chart-markers";
import styles from "./effect-charts.module.css";
import { type Effect, effectsOf } from "./effect-series";
import { ErrorMessage } from "./error-message";
import { TimeSeries } from "./time-series";

/**
 * Failed requests, a wrong clock and lost writes, on an axis of the whole run, as cells of the
 * parent's grid. The server refuses them to on-call until the run has ended.
 *
 * @param props.isWhole ignores the selected time, and reads each chart by its worst moment
 */
export function EffectCharts({ isWhole = false }: { isWhole?: boolean }) {
  const { endSeconds } = useSandbox();
  const { virtualSeconds } = useClock();
  const [selected] = useSelectedTime();
  const until = isWhole ? Infinity : (selected ?? Infinity);
  const { data, error, refetch } = useEffects();
  const { at, effects } = useMemo(() => {
    const samples = data?.samples.filter((sample) => sample.at <= until) ?? [];
    return { at: samples.map((sample) => sample.at), effects: effectsOf(samples, isWhole) };
  }, [data, until, isWhole]);
  const markers = useMemo(
    () =>
      (data?.changes ?? []).flatMap((each) =>
        each.at <= until ? { at: each.at, label: each.text } : [],
      ),
    [data, until],
  );
  if (error && !data) {
    return <ErrorMessage problem={error} retry={refetch} />;
  }
  const end = isWhole ? virtualSeconds : (endSeconds ?? virtualSeconds);
  if (effects.length === 0) {
    return (
      <p className={styles.none} aria-busy={!data}>
        {data && "No request has completed."}
      </p>
    );
  }
  return (
    <StepMarkers value={markers}>
      {effects.map((effect) => (
        <EffectChart key={effect.unit} effect={effect} at={at} end={end} />
      ))}
    </StepMarkers>
  );
}

function EffectChart(props: { effect: Effect; at: readonly Seconds[]; end: Seconds }) {
  const { title, reading, isBad, source, isHiddenTruth, unit, values } = props.effect;
  const lines = useMemo(() => [{ name: title, values }], [title, values]);
  return (
    <div className={styles.effect}>
      <p className={styles.reading}>
        {title} <b data-bad={isBad || undefined}>{reading}</b>
      </p>
      <p className={styles.source} data-hidden-truth={isHiddenTruth}>
        {source}
      </p>
      <TimeSeries
        isCompact
        label={title}
        at={props.at}
        lines={lines}
        window={[0, props.end]}
        unit={unit}
      />
    </div>
  );
}
