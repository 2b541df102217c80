import { useEffect, useId, useMemo, useRef } from "react";
import { type Box, curveThrough, type GraphLayout, layOutGraph } from "../../base/graph-layout";
import { quantity } from "../../base/quantity";
import { isUnhealthy } from "../../widgets/dashboard";
import { Severity } from "../../widgets/severity";
import type { Machine } from "./cluster-map";
import styles from "./service-graph.module.css";
import {
  type Component,
  ERRORS,
  flowText,
  iconOf,
  instancesOf,
  levelOf,
  type Traffic,
} from "./traffic";

const LEVELS = ["none", "ok", "warn", "alert"] as const;

/** Services and data stores, with the rate, errors and latency of the calls between them. */
export function ServiceGraph(props: {
  traffic: Traffic;
  nodes: readonly Machine[];
  selected: string | undefined;
  select: (node: string) => void;
}) {
  const { components, edges, windowSeconds } = props.traffic;
  const layout = useMemo(
    () =>
      layOutGraph(
        components.map(({ name }) => name),
        edges,
      ),
    [components, edges],
  );
  // A graph that is wider than its panel opens at its first component.
  const scroll = useRef<HTMLElement>(null);
  const [first] = layout.boxes.values();
  const center = first ? first.x + first.width / 2 : 0;
  useEffect(() => {
    scroll.current?.scrollTo({ left: center - scroll.current.clientWidth / 2 });
  }, [center]);
  return (
    <div className={styles.graph}>
      <section ref={scroll} className={styles.scroll} aria-label="Service graph" tabIndex={0}>
        <ul className={styles.sheet} style={{ width: layout.width, height: layout.height }}>
          <Arrows layout={layout} edges={edges} />
          {components.map((component) => (
            <li key={component.name}>
              <ComponentBox
                {...props}
                component={component}
                box={layout.boxes.get(component.name)}
              />
              {edges.map(
                (flow, i) =>
                  flow.from === component.name && (
                    <p
                      key={flow.to}
                      className={styles.label}
                      style={placed(layout.routes[i]?.label)}
                    >
                      <span data-level={levelOf(flow)}>
                        <span className="sr-only">calls {flow.to}: </span>
                        {isUnhealthy(levelOf(flow)) && (
                          <Severity level={levelOf(flow)} iconOnly />
                        )}{" "}
                        {flowText(flow)}
                      </span>
                    </p>
                  ),
              )}
            </li>
          ))}
        </ul>
      </section>
      <p className={styles.key}>
        <span>rate · errors · mean latency, over the last {windowSeconds} s</span>
        <Severity level="warn" word={`above ${quantity(ERRORS.warn, "share")} errors`} />
        <Severity level="alert" word={`above ${quantity(ERRORS.alert, "share")}`} />
      </p>
    </div>
  );
}

function Arrows(props: { layout: GraphLayout; edges: Traffic["edges"] }) {
  const { layout, edges } = props;
  const id = useId();
  return (
    <li aria-hidden>
      <svg className={styles.arrows} width={layout.width} height={layout.height}>
        {LEVELS.map((level) => (
          <marker
            key={level}
            id={id + level}
            data-level={level}
            markerUnits="userSpaceOnUse"
            markerWidth={8}
            markerHeight={8}
            refX={7}
            refY={4}
            orient="auto"
          >
            <path d="M0 0 8 4 0 8z" />
          </marker>
        ))}
        {edges.map((flow, i) => (
          <path
            key={`${flow.from} ${flow.to}`}
            d={curveThrough(layout.routes[i]?.points ?? [])}
            data-level={levelOf(flow)}
            markerEnd={`url(#${id}${levelOf(flow)})`}
          />
        ))}
      </svg>
    </li>
  );
}

/** A click selects the component's next node. */
function ComponentBox(props: {
  component: Component;
  box: Box | undefined;
  nodes: readonly Machine[];
  selected: string | undefined;
  select: (node: string) => void;
}) {
  const { name, kind, nodes } = props.component;
  const { text, level } = instancesOf(props.component, props.nodes);
  const index = nodes.indexOf(props.selected ?? "");
  const next = nodes[(index + 1) % nodes.length];
  const content = (
    <>
      <svg viewBox="0 0 16 16" width={18} height={18} aria-hidden>
        <path d={iconOf(kind)} />
      </svg>
      <b title={name}>{kind === "users" ? kind : name}</b>
      {kind !== "users" && (
        <small>
          {kind.replace("-", " ")}
          {text && ` · ${text}`} {level !== "ok" && <Severity level={level} iconOnly />}
        </small>
      )}
    </>
  );
  const common = { className: styles.box, style: placed(props.box), "data-level": level };
  return next === undefined ? (
    <div {...common}>{content}</div>
  ) : (
    <button
      {...common}
      type="button"
      aria-current={index >= 0}
      onClick={() => {
        props.select(next);
      }}
    >
      {content}
    </button>
  );
}

function placed(box: Box | undefined) {
  return box && { left: box.x, top: box.y, width: box.width, height: box.height };
}
