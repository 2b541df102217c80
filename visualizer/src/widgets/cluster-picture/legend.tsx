import type { ReactNode } from "react";
import styles from "./cluster-picture.module.css";
import { reachesBothSides } from "./division";
import type { Drawing } from "./drawing";
import { Badge } from "./figure-text";
import { shownZonesOf } from "./figures";
import { zoneColor } from "./ground";
import type { Scene } from "./scene";

/** The usual entries take about this width together, and a zone this much besides its name. */
const WIDTH = { entries: 800, zone: 32, character: 6 };
const ROW_HEIGHT = 16;
const PADDING = 6;
const MAX_ROWS = 3;

/** The room for the legend depends only on the topology, so that a new entry moves no node. */
export function legendHeightOf(scene: Scene, width: number): number {
  const needed = shownZonesOf(scene).reduce(
    (sum, zone) => sum + WIDTH.zone + WIDTH.character * zone.length,
    WIDTH.entries,
  );
  return PADDING + ROW_HEIGHT * Math.min(Math.ceil(needed / width), MAX_ROWS);
}

interface LegendProps {
  scene: Scene;
  drawing: Drawing;
  canAct: boolean;
}

/** Names the zones, and explains the marks unless there is a notice. */
export function Legend({ notice, ...props }: LegendProps & { notice: ReactNode }) {
  return (
    <div className={styles.legend}>
      {props.drawing.layout.zones.map((zone, i) => (
        <span key={zone}>
          <i data-mark="zone" style={{ background: zoneColor(i) }} /> {zone}
        </span>
      ))}
      {notice ?? <Marks {...props} />}
    </div>
  );
}

function Marks({ scene, drawing, canAct }: LegendProps) {
  const { seats, scale } = drawing.layout;
  const labeled = seats.filter(({ label }) => label).flatMap(({ figure }) => figure.servers);
  const hasBareTerms = !scale.isRoomy && labeled.some(({ consensus }) => consensus);
  const hasTimers = labeled.some(({ voter }) => voter?.timer);
  return (
    <>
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
      {canAct && <span>Click a node or a link to break it.</span>}
    </>
  );
}
