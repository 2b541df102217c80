import { useMemo } from "react";
import { startMillis } from "../../state/clock";
import { useClock, useSandbox } from "../../state/sandbox";
import { ClusterPicture } from "../../widgets/cluster-picture/cluster-picture";
import { byRole } from "../../widgets/cluster-picture/partitions";
import { type Scene, sceneAt } from "../../widgets/cluster-picture/scene";
import styles from "./cluster.module.css";
import { Group } from "./group";
import { StepBar } from "./step-bar";
import type { StepFilter, Stepping } from "./stepping";

/** This many leave room for larger text. */
const FEW_NODES = 7;

/** The picture above a table for each role, at the current step if there is one. */
export function Nodes(props: {
  scene: Scene;
  stepping: Stepping;
  filter: StepFilter;
  setFilter: (filter: StepFilter) => void;
  selected: string | undefined;
  select: (node: string | undefined) => void;
}) {
  const { scene, stepping, selected, select } = props;
  const { step } = stepping;
  const { isTrainer } = useSandbox();
  const clock = useClock();
  const shown = useMemo(() => (step ? sceneAt(step, scene) : scene), [scene, step]);
  const { nodes, links } = shown;
  const roles = scene.groups?.map(({ role }) => role) ?? [];
  // The clock reports its date in whole milliseconds, which blurs the start.
  const dateMillis = (Math.round(startMillis(clock) / 1000) + shown.virtualSeconds) * 1000;
  return (
    <div className={styles.drawing} data-few={nodes.length <= FEW_NODES}>
      {isTrainer && roles.length > 0 && (
        <StepBar
          {...props}
          roles={roles}
          hasKeys={nodes.some((node) => node.copy ?? node.voter ?? node.transactions)}
        />
      )}
      <div className={styles.groups}>
        <div className={styles.picture} data-stepping={step !== undefined}>
          <ClusterPicture scene={shown} step={step} selected={selected} select={select} />
        </div>
        <div className={styles.tables}>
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
    </div>
  );
}
