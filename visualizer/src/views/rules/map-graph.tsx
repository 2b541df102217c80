import { useEffect, useId, useMemo, useRef } from "react";
import type { Schema } from "../../api/client";
import { curveThrough, layOutGraph, type Point } from "../../base/graph-layout";
import { Severity } from "../../widgets/severity";
import styles from "./coverage-map.module.css";
import type { Finding } from "./map-findings";

const LEVELS = {
  gap: "page",
  "unnoticed-risk": "alert",
  "page-without-harm": "warn",
  paged: "ok",
  "no-gap": "none",
  "not-run": "none",
} as const;

/** The edges have no labels. */
const SIZES = { box: { width: 140, height: 52 }, label: { width: 8, height: 0 } };

/** A row of labels has no height, so a route has the same point twice there; it need not bend. */
function withoutLabels(points: readonly Point[]): Point[] {
  return points.filter(({ y }, i) => y !== points[i - 1]?.y && y !== points[i + 1]?.y);
}

/** The shape of a finding, with a text or else a label for screen readers. */
export function FindingMark({ finding, text }: { finding: Finding; text?: string }) {
  const word = text ?? finding.replaceAll("-", " ");
  return <Severity level={LEVELS[finding]} word={word} iconOnly={text === undefined} />;
}

/** The components of a coverage map, each marked with its findings. */
export function MapGraph(props: {
  map: Schema<"CoverageMap">;
  selected: string | undefined;
  select: (name: string) => void;
}) {
  const { components, edges, failures } = props.map;
  const layout = useMemo(
    () =>
      layOutGraph(
        components.map(({ name }) => name),
        edges.filter(({ from, to }) => from !== to),
        SIZES,
      ),
    [components, edges],
  );
  // A graph that is wider than its panel opens at the component of the most harmful gap.
  const scroll = useRef<HTMLElement>(null);
  const worst = failures.find(({ findings }) => findings.includes("gap")) ?? failures[0];
  const first = layout.boxes.get(worst?.component ?? "");
  const center = first ? first.x + first.width / 2 : 0;
  useEffect(() => {
    scroll.current?.scrollTo({ left: center - scroll.current.clientWidth / 2 });
  }, [center]);
  const arrow = useId();
  return components.length === 0 ? null : (
    <section ref={scroll} className={styles.scroll} aria-label="Service graph">
      <div className={styles.sheet} style={{ width: layout.width, height: layout.height }}>
        <svg width={layout.width} height={layout.height} aria-hidden>
          <marker id={arrow} markerWidth={8} markerHeight={8} refX={7} refY={4} orient="auto">
            <path d="M0 0 8 4 0 8z" />
          </marker>
          {layout.routes.map(({ points }, i) => (
            <path key={i} d={curveThrough(withoutLabels(points))} markerEnd={`url(#${arrow})`} />
          ))}
        </svg>
        {components.map(({ name, kind, like, findings }) => {
          const box = layout.boxes.get(name);
          const hasRun = failures.some(({ component }) => component === name);
          const note = hasRun || like.length === 0 ? kind : `like ${like.join(", ")}`;
          const label = `${name} (${note}): ${findings.map(({ text }) => text).join(", ")}`;
          return (
            <button
              key={name}
              type="button"
              className={styles.box}
              style={box && { left: box.x, top: box.y, width: box.width, height: box.height }}
              data-finding={findings[0]?.finding}
              data-skipped={!hasRun || undefined}
              aria-pressed={name === props.selected}
              aria-label={label}
              title={label}
              onClick={() => {
                props.select(name);
              }}
            >
              <b>{name}</b>
              <small className="dim">{note}</small>
              <small className={styles.marks}>
                {findings.map(({ finding, count, text }, i) => (
                  <FindingMark key={finding} finding={finding} text={i === 0 ? text : `${count}`} />
                ))}
              </small>
            </button>
          );
        })}
      </div>
    </section>
  );
}
