import {
  type Diagram,
  fit,
  GUTTER,
  hasWrongClock,
  HEADER_HEIGHT,
  holdingText,
  isBlocked,
  labelOf,
  type Lane,
  type Layout,
  type Row,
  timeOfDay,
} from "./layout";
import styles from "./writes.module.css";

const CHARACTER_WIDTH = 6.4;
const NOTE_HEIGHT = 19;
const HEAD = 7;

/** Draws a write with time running down. `Transcript` says the same in words. */
export function Sequence(props: { diagram: Diagram; width: number; height: number }) {
  const { diagram } = props;
  const { layout, scale } = fit(diagram, props.width, props.height);
  const { width, height } = layout;
  return (
    <svg
      className={styles.sequence}
      viewBox={`0 0 ${width} ${height}`}
      width={Math.floor(width * scale)}
      height={Math.floor(height * scale)}
      role="img"
      aria-label={`Sequence diagram. ${diagram.headline}. Its rows are listed below.`}
    >
      <text className={styles.minor} y={HEADER_HEIGHT - 6}>
        True time
      </text>
      <text className={styles.minor} x={width} y={HEADER_HEIGHT - 6} textAnchor="end">
        Node’s clock
      </text>
      {layout.lanes.map((lane) => (
        <LaneLine key={lane.name} lane={lane} bottom={height} />
      ))}
      {layout.bands.map((band) => (
        <g key={band.y} transform={`translate(0 ${band.y})`}>
          {band.type === "heading" && <Heading title={band.title} gap={band.gap} width={width} />}
          {band.type === "row" && <Event row={band.row} layout={layout} />}
          {band.type === "holdings" && <Holdings diagram={diagram} layout={layout} />}
        </g>
      ))}
    </svg>
  );
}

function LaneLine(props: { lane: Lane; bottom: number }) {
  const { name, title, x, clock, outages } = props.lane;
  return (
    <g transform={`translate(${x} 0)`} textAnchor="middle">
      <text className={styles.name} y={16}>
        {name}
      </text>
      <text className={styles.minor} y={31}>
        {title}
      </text>
      {clock !== undefined && (
        <text className={styles.wrong} y={46}>
          clock {clock}
        </text>
      )}
      <line className={styles.lane} y1={clock === undefined ? 38 : 52} y2={props.bottom} />
      {outages.map(([top, bottom]) => (
        <rect key={top} className={styles.outage} x={-5} y={top} width={10} height={bottom - top} />
      ))}
    </g>
  );
}

function Heading(props: { title: string; gap: string; width: number }) {
  const { title, gap } = props;
  return (
    <>
      <rect className={styles.heading} y={-8} width={props.width} height={18} rx={3} />
      <text x={4} y={5}>
        <tspan className={styles.name}>{title}</tspan>
        <tspan className={styles.minor}>{title && gap ? `, ${gap}` : gap}</tspan>
      </text>
    </>
  );
}

function Event(props: { row: Row; layout: Layout }) {
  const { row, layout } = props;
  return (
    <g className={styles.event} data-subject={row.subject} data-kind={row.kind}>
      <text className={styles.time} y={6}>
        {timeOfDay(row.date)}
      </text>
      {row.from === undefined ? (
        <Note row={row} layout={layout} />
      ) : (
        <Message row={row} from={row.from} layout={layout} />
      )}
      {!isBlocked(row) && (
        <text
          className={styles.time}
          data-wrong={hasWrongClock(row)}
          x={layout.width}
          y={6}
          textAnchor="end"
        >
          {timeOfDay(row.clock)}
        </text>
      )}
    </g>
  );
}

/** An arrow. One that does not arrive ends in a cross before its receiver. */
function Message(props: { row: Row; from: string; layout: Layout }) {
  const { row, layout } = props;
  const start = layout.xOf(props.from);
  const target = layout.xOf(row.node);
  const direction = Math.sign(target - start);
  const blocked = isBlocked(row);
  const end = target - direction * (blocked ? 18 : 1);
  const label = labelOf(row);
  return (
    <g className={styles.message} data-blocked={blocked}>
      <circle cx={start} cy={7} r={2.5} />
      <line x1={start} x2={end - direction * 4} y1={7} y2={7} />
      {blocked ? (
        <path className={styles.cross} d={`M${end - 5} 2l10 10m0 -10l-10 10`} />
      ) : (
        <path d={`M${end} 7l${-direction * HEAD} -4v8z`} />
      )}
      <text x={centered((start + end) / 2, label, layout)} y={1} textAnchor="middle">
        {label}
      </text>
    </g>
  );
}

function Note(props: { row: Row; layout: Layout }) {
  const { row, layout } = props;
  const x = centered(layout.xOf(row.node), row.text, layout);
  const width = widthOf(row.text);
  return (
    <g className={styles.note}>
      <rect x={x - width / 2} y={2 - NOTE_HEIGHT / 2} width={width} height={NOTE_HEIGHT} rx={4} />
      <path d={`M${layout.xOf(row.node)} ${-2 - NOTE_HEIGHT / 2}l4 4h-8z`} />
      <text x={x} y={6} textAnchor="middle">
        {row.text}
      </text>
    </g>
  );
}

function Holdings(props: { diagram: Diagram; layout: Layout }) {
  const { diagram, layout } = props;
  const width = Math.min(layout.laneWidth - 2, 110);
  return (
    <>
      <text className={styles.name} y={6}>
        Replicas then have
      </text>
      {diagram.servers
        .filter(({ holding }) => holding !== "no-replica")
        .map((server) => (
          <g
            key={server.name}
            className={styles.holding}
            data-holding={server.holding}
            transform={`translate(${layout.xOf(server.name)} 0)`}
          >
            <title>{server.values.join(", ")}</title>
            <rect x={-width / 2} y={-10} width={width} height={24} rx={12} />
            <text y={6} textAnchor="middle">
              {holdingText(server, diagram.write.value === undefined)}
            </text>
          </g>
        ))}
    </>
  );
}

function widthOf(text: string): number {
  return text.length * CHARACTER_WIDTH + 12;
}

/** The middle of a text near x that stays between the two columns of times. */
function centered(x: number, text: string, layout: Layout): number {
  const margin = GUTTER + widthOf(text) / 2;
  return Math.max(margin, Math.min(x, layout.width - margin));
}
