import { SegmentedControl } from "@mantine/core";
import { useState } from "react";
import { stopwatch } from "../../base/time";
import { useSandbox } from "../../state/sandbox";
import { useUrlParameter } from "../../state/url-parameter";
import { CallTable } from "../../widgets/call-table";
import { type Scene, useScene } from "../../widgets/cluster-picture/scene";
import { summary } from "../../widgets/cluster-picture/summary";
import { ErrorMessage } from "../../widgets/error-message";
import { FaultInjector } from "../../widgets/fault-injector";
import { Panel } from "../../widgets/panel";
import { ServiceGraph } from "../../widgets/service-graph";
import { Writes } from "../../widgets/write-diagram/writes";
import styles from "./cluster.module.css";
import { EventList } from "./event-list";
import { NodeDetails } from "./node-details";
import { Nodes } from "./nodes";
import { type StepFilter, useStepping } from "./stepping";

const TABS = [
  { value: "graph", label: "Graph" },
  { value: "calls", label: "Calls" },
  { value: "nodes", label: "Nodes" },
  { value: "writes", label: "Writes" },
] as const;

/** The tabs that have something to show. The first is the default. */
function tabsOf({ traffic, groups = [] }: Scene, offersWrites: boolean, isAskedForWrites: boolean) {
  const isOffered = {
    graph: traffic !== undefined,
    calls: traffic !== undefined,
    nodes: true,
    writes: isAskedForWrites || (offersWrites && groups.length > 0),
  };
  return TABS.filter(({ value }) => isOffered[value]);
}

/** The service graph, the nodes with the messages between them, and the diagram of one write. */
export default function ClusterView() {
  const [chosen, setFilter] = useState<StepFilter>({ role: "", follow: "auto", key: "" });
  const { data: scene, error, refetch } = useScene(chosen.key);
  const { isTrainer, isOver } = useSandbox();
  const [selected, select] = useUrlParameter("node");
  const [tab, setTab] = useUrlParameter("show");
  const filter = { ...chosen, role: chosen.role || (scene?.groups?.[0]?.role ?? "") };
  const stepping = useStepping(filter, scene?.commands ?? 0);
  if (!scene) {
    return error && <ErrorMessage problem={error} retry={refetch} />;
  }
  const { traffic } = scene;
  const tabs = tabsOf(scene, isTrainer || isOver, tab === "writes");
  const shown = (tabs.find(({ value }) => value === tab) ?? tabs[0])?.value ?? "nodes";
  const step = shown === "nodes" ? stepping.step : undefined;
  const { nodes, links } = step ?? scene;
  const switcher = tabs.length > 1 && (
    <SegmentedControl size="xs" aria-label="Show" data={tabs} value={shown} onChange={setTab} />
  );
  if (shown === "writes") {
    return (
      <div className={styles.writes}>
        <Panel title="Follow one write" flush side={switcher}>
          <Writes />
        </Panel>
      </div>
    );
  }
  const side = (
    <div className={styles.tabs}>
      {step && <time className="dim">at {stopwatch(step.virtualSeconds, 4)}</time>}
      {switcher}
    </div>
  );
  return (
    <div className={styles.pane}>
      <div className={styles.cluster}>
        <Panel title={summary(nodes, links)} flush side={side}>
          {traffic && shown === "graph" && (
            <ServiceGraph
              traffic={traffic}
              nodes={nodes}
              isSelected={(box) => box.nodes.includes(selected ?? "")}
              canSelect={(box) => box.nodes.length > 0}
              select={(box) => {
                select(box.nodes[(box.nodes.indexOf(selected ?? "") + 1) % box.nodes.length]);
              }}
            />
          )}
          {traffic && shown === "calls" && <CallTable traffic={traffic} />}
          {shown === "nodes" && (
            <Nodes {...{ scene, stepping, filter, setFilter, selected, select }} />
          )}
        </Panel>
        <div className={styles.side}>
          <NodeDetails nodes={nodes} selected={selected} select={select} />
          {isTrainer && !isOver && (
            <Panel
              title={selected === undefined ? "Inject a fault" : `Inject a fault on ${selected}`}
            >
              <FaultInjector node={selected} />
            </Panel>
          )}
          <EventList node={selected} until={step?.virtualSeconds} />
        </div>
      </div>
    </div>
  );
}
