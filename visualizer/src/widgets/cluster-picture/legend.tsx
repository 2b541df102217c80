import styles from "./cluster-picture.module.css";
import { reachesBothSides } from "./division";
import type { Drawing } from "./drawing";
import { Badge } from "./figure-text";
import { zoneColor } from "./ground";
import type { Scene } from "./scene";

/** Explains the marks that the picture has at present. */
export function Legend(props: { scene: Scene; drawing: Drawing; canAct: boolean }) {
  const { scene, drawing } = props;
  const { seats, zones, scale } = drawing.layout;
  const hasBareTerms =
    !scale.isRoomy && seats.some(({ label, figure }) => label && figure.servers[0]?.consensus);
  const hasTimers = seats.some(({ label, figure }) => label && figure.servers[0]?.voter?.timer);
  return (
    <p className={styles.legend}>
      {zones.map((zone, i) => (
        <span key={zone}>
          <i data-mark="zone" style={{ background: zoneColor(i) }} /> {zone}
        </span>
      ))}
      {scene.picture?.windowSeconds !== undefined && (
        <span>
          <i data-mark="peer" /> message <i data-mark="client" /> of a client <i data-mark="lost" />{" "}
          lost
        </span>
      )}
      {hasTimers && (
        <span>
          <i data-mark="timer" /> election timer
        </span>
      )}
      {hasBareTerms && <span>Numbers are terms.</span>}
      {drawing.troubled.size > 0 && (
        <span>
          <Badge icon="bolt" /> faulty links
        </span>
      )}
      {drawing.isThinned && <span>Only the busiest links are drawn.</span>}
      {!scene.links && <span>This is what the nodes report about themselves and their peers.</span>}
      {scene.links && reachesBothSides(scene, drawing.division) && (
        <span>Clients are not cut off.</span>
      )}
      {props.canAct && <span>Click a node or a link to break it.</span>}
    </p>
  );
}
