import { SegmentedControl } from "@mantine/core";
import { useSearchParams } from "wouter";
import { useClock, useSandbox } from "../../state/sandbox";
import { FaultInjector } from "../../widgets/fault-injector";
import { Panel } from "../../widgets/panel";
import { ErrorMessage } from "../../widgets/error-message";
import { CallTable } from "./call-table";
import { ClusterCanvas } from "./cluster-canvas";
import { useClusterMap } from "./cluster-map";
import styles from "./cluster.module.css";
import { EventList } from "./event-list";
import { useWriteAnimation } from "./write-animation";
import { Legend } from "./legend";
import { useNetwork } from "./network";
import { NodeDetails } from "./node-details";
import { ServiceGraph } from "./service-graph";
import { summary } from "./summary";
import { WriteNote } from "./write-note";

const TABS = [
  { value: "graph", label: "Graph" },
  { value: "calls", label: "Calls" },
  { value: "nodes", label: "Nodes" },
];

/** The service graph, and the nodes with their state and their view of each other. */
export default function ClusterView() {
  const { data: map, error, refetch } = useClusterMap();
  const network = useNetwork();
  const { isTrainer } = useSandbox();
  const { state } = useClock();
  const [search, setSearch] = useSearchParams();
  const selected = search.get("node") ?? undefined;
  const animation = useWriteAnimation(network.writes, map?.nodes.length ?? 0, selected);
  const setParameter = (name: string, value: string | undefined) => {
    setSearch(
      (old) => {
        const next = new URLSearchParams(old);
        if (value === undefined) {
          next.delete(name);
        } else {
          next.set(name, value);
        }
        return next;
      },
      { replace: true },
    );
  };
  const select = (node: string | undefined) => {
    setParameter("node", node);
  };
  if (!map) {
    return error && <ErrorMessage problem={error} retry={refetch} />;
  }
  const { traffic } = map;
  const shown = traffic
    ? (TABS.find(({ value }) => value === search.get("show"))?.value ?? "graph")
    : "nodes";
  return (
    <div className={styles.cluster}>
      <Panel
        title={summary(map.nodes)}
        flush
        side={
          traffic && (
            <SegmentedControl
              size="xs"
              aria-label="Show"
              className={styles.tabs}
              data={TABS}
              value={shown}
              onChange={(value) => {
                setParameter("show", value);
              }}
            />
          )
        }
      >
        {traffic && shown === "graph" && (
          <ServiceGraph traffic={traffic} nodes={map.nodes} selected={selected} select={select} />
        )}
        {traffic && shown === "calls" && <CallTable traffic={traffic} />}
        {shown === "nodes" && (
          <div className={styles.drawing}>
            <ClusterCanvas
              nodes={map.nodes}
              network={network}
              animation={animation}
              selected={selected}
              select={select}
            />
            {animation && <WriteNote write={animation.write} />}
            <Legend nodes={map.nodes} network={network} selected={selected} />
          </div>
        )}
      </Panel>
      <div className={styles.side}>
        <NodeDetails nodes={map.nodes} selected={selected} select={select} />
        {isTrainer && state !== "over" && (
          <Panel
            title={selected === undefined ? "Inject a fault" : `Inject a fault on ${selected}`}
          >
            <FaultInjector node={selected} />
          </Panel>
        )}
        <EventList node={selected} />
      </div>
    </div>
  );
}
