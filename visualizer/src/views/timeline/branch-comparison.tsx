import { useElementSize } from "@mantine/hooks";
import type { ReactNode } from "react";
import type { Schema } from "../../api/client";
import { plural } from "../../base/plural";
import { quantity } from "../../base/quantity";
import { stopwatch } from "../../base/time";
import { timeScale } from "../../base/time-scale";
import { useSeek } from "../../state/scrub";
import styles from "./branch-comparison.module.css";
import type { Comparison } from "./branches";
import { LaneRows } from "./lane-rows";
import { alertItems } from "./lanes";

type Change = Comparison["measures"][string]["change"];

const ORDER: readonly Change[] = ["worse", "better", "other"];

/** Compares a branch with the baseline run. */
export function BranchComparison(props: { comparison: Comparison }) {
  const { comparison } = props;
  const { base, forked, same, divergence, measures } = comparison;
  if (same) {
    return <p>No difference: the branch is identical to the baseline.</p>;
  }
  const notable = Object.entries(measures)
    .filter(([, { notable: isNotable }]) => isNotable)
    .sort(([, a], [, b]) => ORDER.indexOf(a.change) - ORDER.indexOf(b.change));
  const count = (change: Change) => notable.filter(([, each]) => each.change === change).length;
  return (
    <>
      <p>
        {changeSummary(count("better"), count("worse"))}{" "}
        {divergence && (
          <>
            The runs diverge at{" "}
            {stopwatch(
              Math.min(
                Number(divergence.base?.at ?? Infinity),
                Number(divergence.forked?.at ?? Infinity),
              ),
            )}
            .
          </>
        )}
      </p>
      {comparison.refusals?.map(({ at, command, reason }, index) => (
        <p key={index} className={styles.worse}>
          Refused in the branch at {stopwatch(at)}: {command}: {reason}
        </p>
      ))}
      <Alerts comparison={comparison} />
      <UntestedAlerts comparison={comparison} />
      <table className={styles.table}>
        <thead>
          <tr>
            <td />
            <th scope="col">Baseline</th>
            <th scope="col">Branch</th>
          </tr>
        </thead>
        <tbody>
          {divergence && (
            <Row
              name="First difference"
              base={eventText(divergence.base)}
              forked={eventText(divergence.forked)}
            />
          )}
          <Row name="Scenario verdict" base={base.verdict} forked={forked.verdict} />
          {Object.entries(base.criteria).map(([name, criterion]) => (
            <Row
              key={name}
              name={humanize(name)}
              base={criterionCell(criterion)}
              forked={criterionCell(forked.criteria[name])}
            />
          ))}
        </tbody>
        <tbody>
          {notable.map(([name, { base: before, forked: after, unit, change }]) => (
            <Row
              key={name}
              name={humanize(name)}
              base={quantity(before, unit)}
              forked={
                <>
                  {quantity(after, unit)}{" "}
                  {change !== "other" && <span className={styles[change]}>{change}</span>}
                </>
              }
            />
          ))}
        </tbody>
      </table>
    </>
  );
}

function changeSummary(better: number, worse: number): string {
  return better + worse === 0
    ? "No metric changed significantly."
    : `${plural(better, "metric")} improved and ${worse} regressed.`;
}

/** The alerts of both runs on the same time scale. */
function Alerts(props: { comparison: Comparison }) {
  const { base, forked } = props.comparison;
  const { ref, width } = useElementSize<HTMLDivElement>();
  const seek = useSeek();
  const end = Math.max(base.virtualSeconds, forked.virtualSeconds);
  const fired = (report: Schema<"Report">) =>
    alertItems(report.alerts.filter(({ firedAt }) => firedAt !== null));
  return (
    <div ref={ref} className={styles.alerts}>
      {[
        { title: "Alerts in the baseline", report: base },
        { title: "Alerts in the branch", report: forked },
      ].map(({ title, report }) => (
        <section key={title}>
          <h3>
            {title}
            {fired(report).length === 0 && ": none"}
          </h3>
          <LaneRows
            items={fired(report)}
            scale={timeScale([0, end], width)}
            now={end}
            seek={seek}
          />
        </section>
      ))}
    </div>
  );
}

function UntestedAlerts(props: { comparison: Comparison }) {
  const { untested = [] } = props.comparison;
  const lines = [...new Set(untested.map(({ alert, reason }) => `${alert}: ${reason}`))];
  if (lines.length === 0) {
    return null;
  }
  return (
    <details>
      <summary>Neither run tested {plural(lines.length, "alert")}</summary>
      <ul className={styles.untested}>
        {lines.map((line) => (
          <li key={line}>{line}</li>
        ))}
      </ul>
    </details>
  );
}

function Row(props: { name: string; base: ReactNode; forked: ReactNode }) {
  return (
    <tr>
      <th scope="row">{props.name}</th>
      <td>{props.base}</td>
      <td>{props.forked}</td>
    </tr>
  );
}

function humanize(name: string): string {
  const text = name.replaceAll("-", " ");
  return text.charAt(0).toUpperCase() + text.slice(1);
}

function criterionCell(criterion: Schema<"Report">["criteria"][string] | undefined): ReactNode {
  if (!criterion) {
    return "–";
  }
  const { met, detail } = criterion;
  return (
    <>
      {met !== null && (
        <span className={met ? styles.better : styles.worse}>{met ? "met:" : "not met:"}</span>
      )}{" "}
      {detail}
    </>
  );
}

/** Describes the first event at which a run diverges. */
function eventText(event: Schema<"Traced">): string {
  if (!event) {
    return "no further events";
  }
  const { at, kind, command, from, to, message, node } = event;
  const about = [command, from && to ? `${text(from)} → ${text(to)}` : "", message, node];
  return `${stopwatch(Number(at), 3)} ${humanize(kind)}: ${about.map(text).filter(Boolean).join(", ")}`;
}

const text = (value: unknown) => (typeof value === "string" ? value : "");
