import { Fragment, useMemo } from "react";
import type { Seconds } from "../../../base/time";
import { useSeries, useWindow } from "../../../state/queries";
import { useSelectedTime } from "../../../state/selected-time";
import type { Marker } from "../../../widgets/chart-markers";
import type { DashboardPanel, Reading } from "../../../widgets/dashboard";
import { FigureTable } from "../../../widgets/figure-table";
import { MeasuredPanel } from "../../../widgets/measured-panel";
import { withTerms } from "../../../widgets/term";
import { TimeSeries } from "../../../widgets/time-series";
import { type Comparison, SECTIONS } from "./panels";
import styles from "./services.module.css";

const STEPS = 60;
const NO_MARKERS: readonly Marker[] = [];

/** A table of current values, with charts of its main columns. */
export function ServicePanel(props: {
  panel: DashboardPanel;
  markers: readonly Marker[];
  comparison: Comparison | undefined;
}) {
  const { panel, markers, comparison } = props;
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
      className={charts.length > (comparison ? 0 : 1) ? styles.wide : undefined}
    >
      <FigureTable panel={panel} of={section?.of ?? ""} />
      {panel.target && <p className={styles.target}>Target: {panel.target}</p>}
      <div className={styles.charts} data-paired={comparison && ""}>
        {charts.map(({ column, reading }) => (
          <Fragment key={column}>
            <Chart of={panel.title} column={column} reading={reading} markers={markers} />
            {comparison && (
              <Chart
                of={panel.title}
                column={`${column}, ${comparison.label}`}
                reading={reading}
                offset={comparison.offset}
              />
            )}
          </Fragment>
        ))}
      </div>
    </MeasuredPanel>
  );
}

function Chart(props: {
  of: string;
  column: string;
  reading: Reading;
  markers?: readonly Marker[];
  offset?: Seconds;
}) {
  const { data } = useSeries(props.reading.query, STEPS, undefined, props.offset);
  const span = useWindow();
  const [, choose] = useSelectedTime();
  const lines = useMemo(
    () =>
      data?.series.map(({ labels, values }) => ({ name: Object.values(labels).join(" "), values })),
    [data],
  );
  return (
    <div className={styles.chart}>
      <h3>{withTerms(props.column)}</h3>
      {props.offset !== undefined && lines?.length === 0 && (
        <p className={styles.target}>
          No data at that time. The scenario’s <code>history</code> sets how far back data goes.
        </p>
      )}
      {data && lines && lines.length > 0 && (
        <TimeSeries
          label={`${props.of}: ${props.column}`}
          at={data.at}
          lines={lines}
          window={span}
          unit={props.reading.unit}
          markers={props.markers ?? NO_MARKERS}
          onChoose={choose}
        />
      )}
    </div>
  );
}
