import type { ApiResponse } from "../../api/client";
import { LineChart } from "../../widgets/line-chart";
import { Panel } from "../../widgets/panel";
import { InfoPopover } from "../../widgets/info-popover";
import { MaturityItem } from "./maturity-item";
import styles from "./team.module.css";

const DAY_SECONDS = 86_400;

const AREAS = [
  { area: "monitoring", title: "Monitoring" },
  { area: "alerting", title: "Alerting" },
  { area: "response", title: "Response" },
] as const;

/** The team's maturity score, from measured runs and self-assessment. */
export function Maturity(props: { score: ApiResponse<"/api/maturity"> }) {
  const { points, most, words, items, history } = props.score;
  return (
    <Panel
      title="Operational Maturity Score"
      flush
      side={
        <InfoPopover about="Operational Maturity Score">
          Each of the 15 items scores up to 5 points. An item covered by drills or runs from the
          last 30 days is measured: each of the last five cases can earn a point. The other items
          are self-assessed. There is no rating while items that are not assessed could change it.
        </InfoPopover>
      }
    >
      <div className={styles.head}>
        <p className={styles.score}>
          {points} <span className="dim">of {most}</span>
        </p>
        <p>{words}</p>
        {history.length === 0 ? (
          <p className="dim">No runs recorded yet.</p>
        ) : (
          <LineChart
            label="Points by day"
            points={history.map((each) => ({
              at: Date.parse(each.day) / 1000,
              value: each.points,
            }))}
            unit="count"
            resolution={DAY_SECONDS}
            formatTime={(at) => new Date(at * 1000).toISOString().slice(5, 10)}
          />
        )}
      </div>
      {AREAS.map(({ area, title }) => (
        <section key={area}>
          <h3 className={styles.area}>{title}</h3>
          <ul>
            {items
              .filter((item) => item.area === area)
              .map((item) => (
                <MaturityItem key={item.item} item={item} all={items} />
              ))}
          </ul>
        </section>
      ))}
    </Panel>
  );
}
