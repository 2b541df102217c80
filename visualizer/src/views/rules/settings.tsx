import type { Schema } from "../../api/client";
import { Panel } from "../../widgets/panel";
import { InfoPopover } from "../../widgets/info-popover";
import { KIND_LABELS, marksOf } from "./pareto-front";
import styles from "./rules.module.css";
import { SettingsPlot } from "./settings-plot";
import { changes, delay, perWeek } from "./format";

/** The results of alternative thresholds and `for` durations of a rule. */
export function Settings(props: { rule: Schema<"JudgedRule"> }) {
  const { rule } = props;
  const marks = marksOf(rule);
  return (
    <Panel
      id="settings"
      title={`Alternative settings for ${rule.name}`}
      side={
        <InfoPopover about="Alternative settings">
          Alternative thresholds and <code>for</code> durations were tested on the first half of the
          seeds. Each point is one outcome. The list shows the settings that no other beats on both
          detection time and false positives. A suggested setting was also validated on the second
          half.
        </InfoPopover>
      }
    >
      <SettingsPlot rule={rule} marks={marks} />
      <ul className={styles.settings}>
        {marks
          .filter(({ kind, isBest }) => isBest || kind !== "other")
          .map((mark) => (
            <li key={`${mark.expr} ${mark.for}`}>
              <span>
                <b>{KIND_LABELS[mark.kind]}</b>{" "}
                {changes(rule, mark).map((change) => (
                  <code key={change}>{change}</code>
                ))}
              </span>
              <span>
                undetected for {delay(mark.undetected)},{" "}
                {perWeek({ value: mark.falsePositives, low: null, high: null })[0]} false positives
                per week
              </span>
            </li>
          ))}
      </ul>
    </Panel>
  );
}
