import { type MouseEvent, useId, useState } from "react";
import styles from "./cluster-picture.module.css";
import { type Box, degreesOf } from "./geometry";
import type { Layout } from "./layout";
import { looseEnds, pathOf, type Route, routeAt } from "./routes";
import type { Step } from "./scene";

/** The links, which pass behind the labels. The picture repeats their faults as text. */
export function WireLayer(props: {
  layout: Layout;
  routes: readonly Route[];
  /** The message to point out. */
  step: Step | undefined;
  /** Makes links clickable. The menus of the nodes offer the same by keyboard. */
  choose: ((wire: string) => void) | undefined;
}) {
  const { layout, routes, step, choose } = props;
  const byState = routes.toSorted(
    (a, b) => Number(a.wire.fault !== "") - Number(b.wire.fault !== ""),
  );
  const aroundLabels = useId();
  const texts = layout.seats.flatMap(({ text }) => text ?? []);
  const [hovered, setHovered] = useState<string>();
  // A command names one machine at each end.
  const clickable = routes.filter(
    ({ wire }) => choose && wire.a.names.length + wire.b.names.length === 2,
  );
  const wireAt = ({ clientX, clientY, currentTarget }: MouseEvent) => {
    const { left, top } = currentTarget.getBoundingClientRect();
    return routeAt(clickable, { x: clientX - left, y: clientY - top })?.wire.id;
  };
  return (
    <svg
      className={styles.wires}
      width={layout.width}
      height={layout.height}
      cursor={hovered && "pointer"}
      aria-hidden
      onMouseMove={(event) => {
        setHovered(wireAt(event));
      }}
      onMouseLeave={() => {
        setHovered(undefined);
      }}
      onClick={(event) => {
        const wire = wireAt(event);
        if (wire !== undefined) {
          choose?.(wire);
        }
      }}
    >
      <clipPath id={aroundLabels}>
        <path
          clipRule="evenodd"
          d={[{ x: 0, y: 0, ...layout }, ...texts].map(outlineOf).join("")}
        />
      </clipPath>
      <g clipPath={`url(#${aroundLabels})`}>
        {byState.map((route) => (
          <g
            key={route.wire.id}
            data-wire={route.wire.id}
            data-state={route.wire.isPartitioned ? "partitioned" : route.wire.state}
            data-inner={route.isInner}
          >
            <path className={styles.wire} d={visiblePath(route)} />
            {route.wire.id === hovered && <path className={styles.hovered} d={pathOf(route)} />}
          </g>
        ))}
      </g>
      {step && <Arrow routes={routes} step={step} />}
    </svg>
  );
}

const outlineOf = ({ x, y, width, height }: Box) => `M${x} ${y}h${width}v${height}h${-width}z`;

function visiblePath(route: Route): string {
  if (route.wire.state !== "cut") {
    return pathOf(route);
  }
  const [before, after] = looseEnds(route);
  return pathOf(route, 0, before) + pathOf(route, after, 1);
}

function Arrow({ routes, step }: { routes: readonly Route[]; step: Step }) {
  const sender = step.sender ?? "";
  const route = routes.find(({ wire: { a, b } }) =>
    a.names.includes(sender)
      ? b.names.includes(step.node)
      : a.names.includes(step.node) && b.names.includes(sender),
  );
  if (!route) {
    return null;
  }
  const isReverse = route.wire.b.names.includes(sender);
  const [tail, tip] = isReverse ? [route.end, route.start] : [route.start, route.end];
  const degrees = degreesOf(tail, tip);
  return (
    <g className={styles.arrow}>
      <path d={pathOf(route)} fill="none" />
      <path d="M-6 0l-13-5v10z" transform={`translate(${tip.x} ${tip.y}) rotate(${degrees})`} />
    </g>
  );
}
