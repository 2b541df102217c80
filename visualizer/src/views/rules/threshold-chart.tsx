import { Button } from "@mantine/core";
import { type ReactNode, useState } from "react";
import { CopyText } from "../../widgets/copy-text";
import { Severity } from "../../widgets/severity";
import { count } from "./format";
import styles from "./threshold-chart.module.css";
import { ThresholdPlot } from "./threshold-plot";
import {
  caughtText,
  type Chart,
  detectionText,
  hasThreshold,
  type Outcome,
  type Position,
  settingAt,
  settingYaml,
} from "./threshold-setting";
import { valueLabel } from "./value-axis";

const MOST_SENSITIVE: Position = { threshold: 0, duration: 0 };

interface Control {
  chart: Chart;
  position: Position;
  onMove: (position: Position) => void;
}

/** Lets the user move a rule's threshold and `for` over its history, and shows the result. */
export function ThresholdChart(props: {
  chart: Chart;
  budgetPerWeek: number;
  /** Unlike the chart's expressions, it can keep the old condition beside the new one. */
  recommendedExpr?: string | undefined;
  /** Whether some of the pages that it counts may have been right. */
  hasUndecided?: boolean;
}) {
  const { chart } = props;
  const [position, setPosition] = useState(chart.current ?? chart.recommended ?? MOST_SENSITIVE);
  const setting = settingAt(chart, position);
  const expr = isAt(position, chart.recommended) ? props.recommendedExpr : undefined;
  const yaml = settingYaml({ ...setting, expr: expr ?? setting.expr });
  return (
    <div role="group" aria-label={`Chart of ${chart.title}`} className={styles.chart}>
      <div className={styles.bar}>
        <code>{chart.title}</code>
        <Jump to={chart.current} position={position} onMove={setPosition}>
          Current
        </Jump>
        <Jump to={chart.recommended} position={position} onMove={setPosition}>
          Recommended
        </Jump>
      </div>
      <Figures
        chart={chart}
        outcome={setting.outcome}
        budgetPerWeek={props.budgetPerWeek}
        hasUndecided={props.hasUndecided ?? false}
      />
      <ThresholdPlot
        chart={chart}
        setting={setting}
        onDrag={(threshold) => {
          setPosition({ ...position, threshold });
        }}
      />
      <Sliders chart={chart} position={position} onMove={setPosition} />
      <div className={styles.bar}>
        <pre>{yaml}</pre>
        <CopyText text={yaml}>Copy setting</CopyText>
      </div>
    </div>
  );
}

function isAt(position: Position, mark: Position | null): boolean {
  return mark?.threshold === position.threshold && mark.duration === position.duration;
}

function Jump(props: Omit<Control, "chart"> & { to: Position | null; children: string }) {
  const { to, position } = props;
  if (to === null) {
    return null;
  }
  const isThere = isAt(position, to);
  return (
    <Button
      size="compact-xs"
      variant={isThere ? "filled" : "default"}
      aria-pressed={isThere}
      onClick={() => {
        props.onMove(to);
      }}
    >
      {props.children}
    </Button>
  );
}

function Figures(props: {
  chart: Chart;
  outcome: Outcome;
  budgetPerWeek: number;
  hasUndecided: boolean;
}) {
  const { caught, medianSeconds, falsePages, falsePagesPerWeek } = props.outcome;
  const incidents = props.chart.incidents.length;
  const missed = incidents - caught.length;
  return (
    <div role="status" className={styles.figures}>
      <Figure label="Incidents caught" value={caughtText(caught.length, incidents)}>
        {incidents === 0 && "none concerns this rule"}
        {missed > 0 && <Severity level="page" word={`${missed} missed`} />}
      </Figure>
      <Figure label="Median time to detect" value={detectionText(medianSeconds)}>
        {props.outcome.estimated === true && "all figures are estimates"}
      </Figure>
      <Figure
        label={props.hasUndecided ? "False or undecided per week" : "False notifications per week"}
        value={count(falsePagesPerWeek)}
      >
        {falsePages.toLocaleString("en")} in all{" "}
        {falsePagesPerWeek > props.budgetPerWeek && <Severity level="warn" word="over budget" />}
      </Figure>
    </div>
  );
}

function Figure(props: { label: string; value: string; children?: ReactNode }) {
  return (
    <p>
      {props.label} <b>{props.value}</b> <small>{props.children}</small>
    </p>
  );
}

function Sliders({ chart, position, onMove }: Control) {
  const setting = settingAt(chart, position);
  const last = chart.thresholds.length - 1;
  // The thresholds of a lower limit descend, but the up arrow must still raise the line.
  const ascending = (index: number) => (chart.upper ? index : last - index);
  return (
    <div className={styles.sliders}>
      {hasThreshold(chart) && (
        <Slider
          label="Threshold"
          text={valueLabel(setting.threshold, chart.unit)}
          last={last}
          index={ascending(position.threshold)}
          onChange={(index) => {
            onMove({ ...position, threshold: ascending(index) });
          }}
        />
      )}
      <Slider
        label="for"
        text={setting.for}
        last={chart.forSeconds.length - 1}
        index={position.duration}
        onChange={(duration) => {
          onMove({ ...position, duration });
        }}
      />
    </div>
  );
}

function Slider(props: {
  label: string;
  text: string;
  last: number;
  index: number;
  onChange: (index: number) => void;
}) {
  return (
    <label>
      {props.label} <b aria-hidden>{props.text}</b>
      <input
        type="range"
        max={props.last}
        value={props.index}
        aria-valuetext={props.text}
        onChange={(event) => {
          props.onChange(event.currentTarget.valueAsNumber);
        }}
      />
    </label>
  );
}
