import { Button, SegmentedControl } from "@mantine/core";
import { useLocalStorage } from "@mantine/hooks";
import { useMemo, useState } from "react";
import { stopwatch } from "../../base/time";
import { startMillis } from "../../state/clock";
import { useClock, useSandbox } from "../../state/sandbox";
import { useUrlParameter } from "../../state/url-parameter";
import { ClusterPicture } from "../../widgets/cluster-picture/cluster-picture";
import { CallTable } from "../../widgets/call-table";
import { ErrorMessage } from "../../widgets/error-message";
import { FaultInjector } from "../../widgets/fault-injector";
import { Panel } from "../../widgets/panel";
import { ServiceGraph } from "../../widgets/service-graph";
import styles from "./cluster.module.css";
import { EventList } from "./event-list";
import { Group } from "./group";
import { NodeDetails } from "./node-details";
import { byRole } from "../../widgets/cluster-picture/partitions";
import { sceneAt, useScene } from "../../widgets/cluster-picture/scene";
import { StepBar } from "./step-bar";
import { type StepFilter, useStepping } from "./stepping";
import { summary } from "../../widgets/cluster-picture/summary";

const TABS = [
  { value: "graph", label: "Graph" },
  { value: "calls", label: "Calls" },
  { value: "nodes", label: "Nodes" },
];

/** This many leave room for larger text. */
const FEW_NODES = 7;

/** The service graph, and the nodes with their state and the messages between them. */
export default function ClusterView() {
  const [chosen, setFilter] = useState<StepFilter>({ role: "", follow: "auto", key: "" });
  const { data: scene, error, refetch } = useScene(chosen.key);
  const { isTrainer } = useSandbox();
  const clock = useClock();
  const [selected, select] = useUrlParameter("node");
  const [tab, setTab] = useUrlParameter("show");
  const [hasPicture, setPicture] = useLocalStorage({
    key: "skew cluster picture",
    defaultValue: true,
  });
  const roles = scene?.groups?.map(({ role }) => role) ?? [];
  const filter = { ...chosen, role: chosen.role || (roles[0] ?? "") };
  const stepping = useStepping(filter, scene?.commands ?? 0);
  const pictured = useMemo(
    () => (scene && stepping.step ? sceneAt(stepping.step, scene) : scene),
    [scene, stepping.step],
  );
  if (!scene || !pictured) {
    return error && <ErrorMessage problem={error} retry={refetch} />;
  }
  const { traffic } = scene;
  const shown = traffic ? (TABS.find(({ value }) => value === tab)?.value ?? "graph") : "nodes";
  const step = shown === "nodes" ? stepping.step : undefined;
  const { nodes, links, virtualSeconds } = step ?? scene;
  // The clock reports its date in whole milliseconds, which blurs the start.
  const dateMillis = (Math.round(startMillis(clock) / 1000) + virtualSeconds) * 1000;
  const side = (
    <div className={styles.tabs}>
      <time className="dim">at {stopwatch(virtualSeconds, step ? 4 : 1)}</time>
      {shown === "nodes" && (
        <Button
          size="compact-xs"
          variant="subtle"
          onClick={() => {
            setPicture(!hasPicture);
          }}
        >
          {hasPicture ? "Hide" : "Show"} the picture
        </Button>
      )}
      {traffic && (
        <SegmentedControl size="xs" aria-label="Show" data={TABS} value={shown} onChange={setTab} />
      )}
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
            <div className={styles.drawing} data-few={nodes.length <= FEW_NODES}>
              {isTrainer && roles.length > 0 && (
                <StepBar
                  stepping={stepping}
                  roles={roles}
                  hasKeys={nodes.some((node) => node.copy)}
                  filter={filter}
                  setFilter={setFilter}
                />
              )}
              <div className={styles.groups}>
                {hasPicture && (
                  <div className={styles.picture}>
                    <ClusterPicture
                      scene={pictured}
                      step={step}
                      selected={selected}
                      select={select}
                    />
                  </div>
                )}
                {[...byRole(nodes)].map(([role, members]) => (
                  <Group
                    key={role}
                    members={members}
                    links={links}
                    writeRule={scene.groups?.find((each) => each.role === role)?.writeRule}
                    step={step}
                    dateMillis={dateMillis}
                    selected={selected}
                    select={select}
                  />
                ))}
              </div>
            </div>
          )}
        </Panel>
        <div className={styles.side}>
          <NodeDetails nodes={nodes} selected={selected} select={select} />
          {isTrainer && clock.state !== "over" && (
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
