import type { ReactNode } from "react";
import { quantity } from "../../../base/quantity";
import {
  anchor,
  type DashboardPanel,
  hasData,
  isUnhealthy,
  type PanelHelp,
} from "../../../widgets/dashboard";
import { PanelTools } from "../../../widgets/panel-tools";
import { Severity } from "../../../widgets/severity";
import styles from "./truth.module.css";

/** A daily question with its values. */
export function Question(props: {
  panel: DashboardPanel;
  help: PanelHelp | undefined;
  children?: ReactNode;
}) {
  const { panel, help } = props;
  return (
    <li id={anchor(panel.title)} className={styles.question}>
      <div>
        <h3>
          <Severity level={panel.severity} iconOnly /> {panel.title}
        </h3>
        <p className={styles.small}>{`Target: ${panel.target}`}</p>
      </div>
      {hasData(panel) ? <Answers panel={panel} /> : <p className="dim">{help?.noData}</p>}
      {props.children}
      <PanelTools panel={panel} title={panel.title} why={help?.why} />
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
          {reading && isUnhealthy(reading.severity) && (
            <Severity level={reading.severity} iconOnly />
          )}
        </p>
      ))}
    </div>
  );
}
