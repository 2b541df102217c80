import { useComputedColorScheme } from "@mantine/core";
import { heatColor } from "../../../base/palette";
import { quantity } from "../../../base/quantity";
import { duration } from "../../../base/time";
import { useSelectedTime } from "../../../state/selected-time";
import { useSeries } from "../../../state/queries";
import type { DashboardPanel } from "../../../widgets/dashboard";
import { Heatmap } from "../../../widgets/heatmap";
import { MeasuredPanel } from "../../../widgets/measured-panel";
import { HELP } from "./help";
import { BOUNDS, intensity, heatRows } from "./skew";
import styles from "./time.module.css";

const text = (offset: number | null) => quantity(offset, "offset-seconds");

/** A heatmap of each clock's offset from the median over the chart window. */
export function SkewMap(props: { panel: DashboardPanel; className: string | undefined }) {
  const { panel } = props;
  const [, setAt] = useSelectedTime();
  const now = panel.rows[0]?.figures.at(-1)?.query ?? "";
  const { data } = useSeries(now, 60);
  return (
    <MeasuredPanel panel={panel} help={HELP.heatmap} className={props.className}>
      <div style={{ minHeight: 20 * panel.rows.length + 44 }}>
        {data && (
          <Heatmap
            label="Clock offsets by node"
            at={data.at}
            rows={heatRows(data)}
            shade={intensity}
            text={text}
            onChoose={setAt}
          />
        )}
      </div>
      <Legend />
    </MeasuredPanel>
  );
}

function Legend() {
  const scheme = useComputedColorScheme();
  return (
    <ul className={styles.legend}>
      {BOUNDS.map(({ offset, label }) => (
        <li key={label}>
          <span
            className={styles.swatch}
            style={{ background: heatColor(intensity(offset + 0.01), scheme) }}
          />
          {offset === 0 ? "within 100ms of the median" : `${label} above ${duration(offset)}`}
        </li>
      ))}
    </ul>
  );
}
