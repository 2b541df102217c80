import type { ReactNode } from "react";
import { anchor, type DashboardPanel, hasData, type PanelHelp } from "./dashboard";
import { Panel } from "./panel";
import { PanelTools } from "./panel-tools";

/** A dashboard panel with its severity, help and query link, or a no-data message. */
export function MeasuredPanel(props: {
  panel: DashboardPanel;
  title?: string;
  help: PanelHelp | undefined;
  flush?: boolean;
  className?: string | undefined;
  children: ReactNode;
}) {
  const { panel, help } = props;
  const isEmpty = !hasData(panel);
  const title = props.title ?? panel.title;
  // A value without a threshold has no severity.
  const hasLevel = panel.severity !== "none" || isEmpty;
  return (
    <Panel
      id={anchor(panel.title)}
      title={title}
      {...(hasLevel && { level: panel.severity })}
      flush={props.flush === true && !isEmpty}
      className={props.className}
      side={<PanelTools panel={panel} title={title} why={help?.why} />}
    >
      {isEmpty ? <p className="dim">{help?.noData}</p> : props.children}
    </Panel>
  );
}
