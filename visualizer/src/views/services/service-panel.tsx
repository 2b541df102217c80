import { useMemo } from "react";
import { useSeries, useWindow } from "../../state/queries";
import { useSelectedTime } from "../../state/selected-time";
import type { DashboardPanel, Reading } from "../../widgets/dashboard";
import { FigureTable } from "../../widgets/figure-table";
import { MeasuredPanel } from "../../widgets/measured-panel";
import { type Marker, TimeSeries } from "../../widgets/time-series";
import { SECTIONS } from "./panels";
import styles from "./services.module.css";

const STEPS = 60;

/** A table of current values, with charts of its main columns. */
export function ServicePanel(props: { panel: DashboardPanel; markers: readonly Marker[] }) {
  const { panel, markers } = props;
  const section = SECTIONS[panel.id];
  const charts = (section?.charts ?? []).flatMap((column) => {
    const index = panel.columns.indexOf(column);
    const reading = panel.rows.map((row) => row.figures[index]).find((each) => each?.query);
    return reading ? { column, reading } : [];
  });
  return (
    <MeasuredPanel
      panel={panel}
      help={section}
      flush
      className={charts.length > 1 ? styles.wide : undefined}
    >
      <FigureTable panel={panel} of={section?.of ?? ""} />
      {panel.target && <p className={styles.target}>Target: {panel.target}</p>}
      <div className={styles.charts}>
        {charts.map(({ column, reading }) => (
          <Chart
            key={column}
            of={panel.title}
            column={column}
            reading={reading}
            markers={markers}
          />
        ))}
      </div>
    </MeasuredPanel>
  );
}

function Chart(props: {
  of: string;
  column: string;
  reading: Reading;
  markers: readonly Marker[];
}) {
  const { data } = useSeries(props.reading.query, STEPS);
  const span = useWindow();
  const [, choose] = useSelectedTime();
  const lines = useMemo(
    () =>
      data?.series.map(({ labels, values }) => ({ name: Object.values(labels).join(" "), values })),
    [data],
  );
  return (
    <div className={styles.chart}>
      <h3>{props.column}</h3>
      {data && lines && lines.length > 0 && (
        <TimeSeries
          label={`${props.of}: ${props.column}`}
          at={data.at}
          lines={lines}
          window={span}
          unit={props.reading.unit}
          markers={props.markers}
          onChoose={choose}
        />
      )}
    </div>
  );
}
