import type { Schema } from "../../api/client";
import { Panel } from "../../widgets/panel";
import { ScrollRegion } from "../../widgets/scroll-region";
import { InfoPopover } from "../../widgets/info-popover";
import styles from "./rules.module.css";
import { perWeek } from "./format";

/** The false positives that each routine event causes. */
export function Noise(props: { report: Schema<"TuningReport"> }) {
  const { baseline = [], rules } = props.report;
  const noise = rules
    .filter(({ heartbeat }) => !heartbeat)
    .flatMap(({ name, score }) => (score.noise ?? []).map((each) => ({ ...each, name })))
    .filter(({ firings }) => firings > 0);
  const rows = [...new Map([...baseline, ...noise].map((each) => [keyOf(each), each]))];
  const hasScenarios = new Set(rows.map(([, { scenario }]) => scenario)).size > 1;
  return rows.length === 0 ? null : (
    <Panel
      title="Noise by routine event"
      flush
      side={
        <InfoPopover about="Noise by routine event">
          No alert should fire during a routine event. Firings per run are multiplied by the weekly
          rate of the event. An idle run has no event.
        </InfoPopover>
      }
    >
      <ScrollRegion label="Routine events">
        <table className={styles.table}>
          <thead>
            <tr>
              <th scope="col">event</th>
              <th scope="col">events per week</th>
              <th scope="col">runs</th>
              <th scope="col">false positives per week</th>
            </tr>
          </thead>
          <tbody>
            {rows.map(([key, { event, scenario, runs }]) => {
              const fired = noise.filter((each) => keyOf(each) === key);
              return (
                <tr key={key}>
                  <th scope="row">
                    {event} {hasScenarios && <span className={styles.range}>{scenario}</span>}
                  </th>
                  <td>
                    {baseline.find((each) => keyOf(each) === key)?.perWeek.toLocaleString("en") ??
                      "–"}
                  </td>
                  <td>{runs}</td>
                  <td>
                    {fired.length === 0 && <span className="dim">none</span>}
                    {fired.map((each) => (
                      <div key={each.name}>
                        {each.name}: <b>{perWeek(each.perWeek)[0]}</b>
                      </div>
                    ))}
                  </td>
                </tr>
              );
            })}
          </tbody>
        </table>
      </ScrollRegion>
    </Panel>
  );
}

const keyOf = (each: { scenario: string; event: string }) => `${each.scenario} ${each.event}`;
