import { type ReactNode, useEffect, useId, useMemo, useRef } from "react";
import { withoutLabels } from "../base/graph-fit";
import { curveThrough, layOutGraph } from "../base/graph-layout";
import styles from "./box-graph.module.css";

interface GraphBox {
  readonly name: string;
  readonly note: string;
  /** For screen readers. */
  readonly label: string;
  readonly marks: ReactNode;
  /** A finding of a coverage map or a draft, which colors the border. */
  readonly finding?: string | undefined;
  readonly isDashed: boolean;
}

/** The edges have no labels. */
const SIZES = {
  box: { width: 140, height: 52 },
  label: { width: 8, height: 0 },
  gap: { x: 16, y: 20 },
};

/** Services to select from, with callers above their callees. Optional calls are dashed. */
export function BoxGraph(props: {
  boxes: readonly GraphBox[];
  edges: readonly { from: string; to: string; optional?: boolean }[];
  /** The box at which a graph that is wider than its panel opens. */
  first: string | undefined;
  selected: string | undefined;
  select: (name: string) => void;
}) {
  const { boxes } = props;
  const edges = useMemo(() => props.edges.filter(({ from, to }) => from !== to), [props.edges]);
  const layout = useMemo(
    () =>
      layOutGraph(
        boxes.map(({ name }) => name),
        edges,
        SIZES,
      ),
    [boxes, edges],
  );
  const scroll = useRef<HTMLElement>(null);
  const first = layout.boxes.get(props.first ?? "");
  const center = first ? first.x + first.width / 2 : 0;
  useEffect(() => {
    scroll.current?.scrollTo({ left: center - scroll.current.clientWidth / 2 });
  }, [center]);
  const arrow = useId();
  return boxes.length === 0 ? null : (
    <section ref={scroll} className={styles.scroll} aria-label="Service graph">
      <div className={styles.sheet} style={{ width: layout.width, height: layout.height }}>
        <svg width={layout.width} height={layout.height} aria-hidden>
          <marker id={arrow} markerWidth={8} markerHeight={8} refX={7} refY={4} orient="auto">
            <path d="M0 0 8 4 0 8z" />
          </marker>
          {layout.routes.map(({ points }, i) => (
            <path
              key={i}
              d={curveThrough(withoutLabels(points))}
              markerEnd={`url(#${arrow})`}
              data-optional={edges[i]?.optional === true || undefined}
            />
          ))}
        </svg>
        {boxes.map(({ name, note, label, marks, finding, isDashed }) => {
          const box = layout.boxes.get(name);
          return (
            <button
              key={name}
              type="button"
              className={styles.box}
              style={box && { left: box.x, top: box.y, width: box.width, height: box.height }}
              data-finding={finding}
              data-dashed={isDashed || undefined}
              aria-pressed={name === props.selected}
              aria-label={label}
              title={label}
              onClick={() => {
                props.select(name);
              }}
            >
              <b>{name}</b>
              <small className="dim">{note}</small>
              <small className={styles.marks}>{marks}</small>
            </button>
          );
        })}
      </div>
    </section>
  );
}
