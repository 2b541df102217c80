import { useSearchParams } from "wouter";
import { useClock, useSandbox } from "../../state/sandbox";
import { Breaking } from "../../widgets/breaking";
import { Panel } from "../../widgets/panel";
import { Trouble } from "../../widgets/trouble";
import { ClusterCanvas } from "./cluster-canvas";
import { useClusterMap } from "./cluster-map";
import styles from "./cluster.module.css";
import { EventList } from "./event-list";
import { useFollowed } from "./followed";
import { Legend } from "./legend";
import { useNetwork } from "./network";
import { NodeDetails } from "./node-details";
import { summary } from "./summary";
import { WriteNote } from "./write-note";

/** Who is there, how they are, and what they think of each other. */
export default function ClusterView() {
  const { data: map, error, refetch } = useClusterMap();
  const network = useNetwork();
  const { isTrainer } = useSandbox();
  const { state } = useClock();
  const [search, setSearch] = useSearchParams();
  const chosen = search.get("node") ?? undefined;
  const followed = useFollowed(network.writes, map?.nodes.length ?? 0, chosen);
  const choose = (node: string | undefined) => {
    setSearch(
      (old) => {
        const next = new URLSearchParams(old);
        if (node === undefined) {
          next.delete("node");
        } else {
          next.set("node", node);
        }
        return next;
      },
      { replace: true },
    );
  };
  if (!map) {
    return error && <Trouble problem={error} retry={refetch} />;
  }
  return (
    <div className={styles.cluster}>
      <Panel title={summary(map.nodes)} flush>
        <div className={styles.drawing}>
          <ClusterCanvas
            nodes={map.nodes}
            network={network}
            followed={followed}
            chosen={chosen}
            choose={choose}
          />
          {followed && <WriteNote write={followed.write} />}
          <Legend nodes={map.nodes} network={network} chosen={chosen} />
        </div>
      </Panel>
      <div className={styles.side}>
        <NodeDetails nodes={map.nodes} chosen={chosen} choose={choose} />
        {isTrainer && state !== "over" && (
          <Panel title={chosen === undefined ? "Inject a fault" : `Inject a fault on ${chosen}`}>
            <Breaking node={chosen} />
          </Panel>
        )}
        <EventList node={chosen} />
      </div>
    </div>
  );
}
