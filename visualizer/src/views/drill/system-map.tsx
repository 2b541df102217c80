import { Button, SegmentedControl } from "@mantine/core";
import { type ReactNode, useState } from "react";
import { useClusterMap } from "../../state/cluster-map";
import { CallTable } from "../../widgets/call-table";
import { ClusterPicture } from "../../widgets/cluster-picture/cluster-picture";
import { useScene } from "../../widgets/cluster-picture/scene";
import { summary } from "../../widgets/cluster-picture/summary";
import { ErrorMessage } from "../../widgets/error-message";
import { Panel } from "../../widgets/panel";
import { ServiceGraph } from "../../widgets/service-graph";
import styles from "./drill.module.css";

/** The picture of the machines or, if there are services, their graph, which filters the workspace. */
export function SystemMap(props: {
  service: string | undefined;
  select: (service?: string) => void;
}) {
  const { service, select } = props;
  const { data: map, error, refetch } = useClusterMap();
  const [shown, show] = useState("Map");
  const tools = map?.traffic && (
    <SegmentedControl
      size="xs"
      aria-label="Show"
      data={["Map", "Calls", "Machines"]}
      value={shown}
      onChange={show}
    />
  );
  if (!map) {
    return (
      <Panel title="System">{error && <ErrorMessage problem={error} retry={refetch} />}</Panel>
    );
  }
  if (!map.traffic || shown === "Machines") {
    return <Machines tools={tools} />;
  }
  return (
    <Panel
      title="Services"
      flush
      side={
        <span className={styles.tools}>
          <Filter service={service} select={select} />
          {tools}
        </span>
      }
    >
      {shown === "Calls" ? (
        <CallTable traffic={map.traffic} service={service} />
      ) : (
        <ServiceGraph
          traffic={map.traffic}
          nodes={map.nodes}
          isSelected={({ name }) => name === service}
          canSelect={({ kind }) => kind !== "users"}
          select={({ name }) => {
            select(name === service ? undefined : name);
          }}
        />
      )}
    </Panel>
  );
}

function Filter(props: { service: string | undefined; select: () => void }) {
  return props.service === undefined ? (
    <span className={styles.advice}>Click one to filter.</span>
  ) : (
    <Button
      size="compact-xs"
      radius="xl"
      aria-label={`Clear the filter ${props.service}`}
      rightSection="×"
      onClick={() => {
        props.select();
      }}
    >
      {props.service}
    </Button>
  );
}

function Machines({ tools }: { tools: ReactNode }) {
  const { data: scene, error, refetch } = useScene();
  return (
    <Panel
      title={scene ? summary(scene.nodes, scene.links) : "System"}
      side={<span className={styles.tools}>{tools}</span>}
      flush
    >
      {scene ? (
        <ClusterPicture scene={scene} />
      ) : (
        error && <ErrorMessage problem={error} retry={refetch} />
      )}
    </Panel>
  );
}
