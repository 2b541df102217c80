import { useComputedColorScheme } from "@mantine/core";
import { heat } from "../../base/palette";
import { quantity } from "../../base/quantity";
import { duration } from "../../base/time";
import { useInstant } from "../../state/instant";
import { useSeries } from "../../state/questions";
import type { DashboardPanel } from "../../widgets/dashboard";
import { Heatmap } from "../../widgets/heatmap";
import { MeasuredPanel } from "../../widgets/measured-panel";
import { WORDS } from "./words";
import { BOUNDS, glare, machines } from "./skew";
import styles from "./time.module.css";

const text = (offset: number | null) => quantity(offset, "offset-seconds");

/** How far each clock was from the one in the middle, in the window that the page shows. */
export function SkewMap(props: { panel: DashboardPanel; className: string | undefined }) {
  const { panel } = props;
  const [, setAt] = useInstant();
  const now = panel.rows[0]?.figures.at(-1)?.query ?? "";
  const { data } = useSeries(now, 60);
  return (
    <MeasuredPanel panel={panel} words={WORDS.heatmap} className={props.className}>
      <div style={{ minHeight: 20 * panel.rows.length + 44 }}>
        {data && (
          <Heatmap
            label="Clock offsets by node"
            at={data.at}
            rows={machines(data)}
            shade={glare}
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
      {BOUNDS.map(({ offset, word }) => (
        <li key={word}>
          <span
            className={styles.swatch}
            style={{ background: heat(glare(offset + 0.01), scheme) }}
          />
          {offset === 0 ? "within 100ms of the median" : `${word} above ${duration(offset)}`}
        </li>
      ))}
    </ul>
  );
}
