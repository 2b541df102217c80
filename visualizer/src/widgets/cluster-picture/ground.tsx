import { SERIES } from "../../base/palette";
import { type Area, bandsOf } from "./areas";
import styles from "./cluster-picture.module.css";
import type { Drawing } from "./drawing";
import { lineThrough } from "./geometry";

/** Green and red come last, because they also mark the sides of a partition. */
const ZONE_COLORS = [0, 3, 1, 6, 4, 2, 5].map((index) => SERIES[index]);

export const zoneColor = (index: number) => ZONE_COLORS[index % ZONE_COLORS.length];

/** What lies below the links: the frames of the systems, the sides of a partition and the zones. */
export function Ground({ drawing: { layout, areas } }: { drawing: Drawing }) {
  const pathOf = ({ shapes }: Area) => shapes.map((shape) => `${lineThrough(shape)}z`).join("");
  return (
    <svg className={styles.ground} width={layout.width} height={layout.height} aria-hidden>
      {layout.frames.map(({ system, x, y, width, height }) => (
        <rect
          key={system.servers[0]?.name}
          className={styles.plate}
          {...{ x, y, width, height }}
          rx="8"
        />
      ))}
      {areas
        .toSorted((a, b) => Number(a.isCutOff) - Number(b.isCutOff))
        .map((area) => (
          <g key={area.seats[0]?.figure.id} data-cut-off={area.isCutOff}>
            {area.isCutOff && <path className={styles.border} d={pathOf(area)} />}
            <path className={styles.area} d={pathOf(area)} />
          </g>
        ))}
      {bandsOf(layout).map(({ zone, seats }) => (
        <path
          key={seats[0]?.figure.id}
          className={styles.band}
          stroke={zoneColor(layout.zones.indexOf(zone))}
          strokeWidth={2 * (seats[0]?.radius ?? 0) + 10}
          d={`${lineThrough(seats)}h0`}
        />
      ))}
    </svg>
  );
}
