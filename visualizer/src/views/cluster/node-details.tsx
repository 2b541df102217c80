import { NativeSelect } from "@mantine/core";
import type { Machine } from "../../state/cluster-map";
import { duration } from "../../base/time";
import { Fact, Facts } from "../../widgets/facts";
import { Panel } from "../../widgets/panel";
import styles from "./cluster.module.css";
import { hasProcess, offsetText, stateText } from "../../widgets/cluster-picture/node-text";

/** The state that the selected node reports. */
export function NodeDetails(props: {
  nodes: readonly Machine[];
  selected: string | undefined;
  select: (node: string | undefined) => void;
}) {
  const node = props.nodes.find((each) => each.name === props.selected);
  return (
    <Panel
      title="Node"
      side={
        <NativeSelect
          size="xs"
          className={styles.field}
          aria-label="Selected node"
          value={node?.name ?? ""}
          onChange={(event) => {
            props.select(event.currentTarget.value || undefined);
          }}
          data={[
            { value: "", label: "all nodes" },
            ...props.nodes.map(({ name }) => ({ value: name, label: name })),
          ]}
        />
      }
    >
      {node ? (
        <NodeFacts node={node} />
      ) : (
        <p className="dim">Select a node to see what it reports.</p>
      )}
    </Panel>
  );
}

function NodeFacts(props: { node: Machine }) {
  const { node } = props;
  return (
    <Facts>
      <Fact name="State">{node.consensus ? node.status : stateText(node)}</Fact>
      <Fact name="Role and region">
        {node.roleLabel} in {node.region}
      </Fact>
      {hasProcess(node) && <ReportedFacts node={node} />}
      {node.cordoned && <Fact name="Cordoned">accepts no new work</Fact>}
    </Facts>
  );
}

/** The facts that the server itself reports, which are unknown while it is unreachable. */
function ReportedFacts(props: { node: Machine }) {
  const { node } = props;
  const { consensus, member } = node;
  return (
    <>
      <Fact name="Version">{node.version}</Fact>
      {consensus && (
        <>
          <Fact name="Consensus">
            {consensus.role}, term {consensus.term}
          </Fact>
          <Fact name="Known leader">{consensus.leader ?? "none"}</Fact>
          <Fact name="Commit index">{consensus.commitIndex.toLocaleString("en")}</Fact>
        </>
      )}
      {member && (
        <>
          <Fact name="Known members">{member.members.join(", ") || "none"}</Fact>
          <Fact name="Singletons">{member.singletons.join(", ") || "none"}</Fact>
        </>
      )}
      {node.clockOffsetSeconds !== null && (
        <Fact name="Clock offset">{offsetText(node.clockOffsetSeconds)}</Fact>
      )}
      <Fact name="Queue delay">{duration(node.queueSeconds)}</Fact>
      <Fact name="Unreachable peers">{node.misses.join(", ") || "none"}</Fact>
    </>
  );
}
