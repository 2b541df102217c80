import type { ReactNode } from "react";
import { quantity } from "../../base/quantity";
import {
  anchor,
  type DashboardPanel,
  isMeasured,
  isTrouble,
  type Words,
} from "../../widgets/dashboard";
import { PanelTools } from "../../widgets/panel-tools";
import { Severity } from "../../widgets/severity";
import styles from "./truth.module.css";

/** A question that is asked each day, with its answers. */
export function Question(props: {
  panel: DashboardPanel;
  words: Words | undefined;
  children?: ReactNode;
}) {
  const { panel, words } = props;
  return (
    <li id={anchor(panel.title)} className={styles.question}>
      <div>
        <h3>
          <Severity level={panel.severity} iconOnly /> {panel.title}
        </h3>
        <p className={styles.small}>{`Target: ${panel.target}`}</p>
      </div>
      {isMeasured(panel) ? <Answers panel={panel} /> : <p className="dim">{words?.silent}</p>}
      {props.children}
      <PanelTools panel={panel} title={panel.title} why={words?.why} />
    </li>
  );
}

function Answers(props: { panel: DashboardPanel }) {
  return (
    <div>
      {props.panel.rows.map(({ label, figures: [reading] }) => (
        <p key={label}>
          <span className="dim">{label}:</span>{" "}
          <b>{quantity(reading?.value ?? null, reading?.unit ?? "")}</b>{" "}
          {reading && isTrouble(reading.severity) && <Severity level={reading.severity} iconOnly />}
        </p>
      ))}
    </div>
  );
}
