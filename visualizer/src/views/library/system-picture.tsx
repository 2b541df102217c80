import styles from "./system-picture.module.css";

interface Server {
  readonly name: string;
  readonly x: number;
  readonly y: number;
  readonly note?: string;
  readonly look?: "leader" | "faulty" | "client";
  /** Whether its label is below it, and not above. */
  readonly isLow?: boolean;
}

const CUT_OFF: Server = { name: "etcd-0", x: 176, y: 70, note: "cut off", look: "faulty" };
const LEADER: Server = {
  name: "etcd-2",
  x: 228,
  y: 226,
  note: "new leader",
  look: "leader",
  isLow: true,
};
const FOLLOWERS: readonly Server[] = [
  { name: "etcd-1", x: 272, y: 150 },
  { name: "etcd-3", x: 124, y: 226, isLow: true },
  { name: "etcd-4", x: 80, y: 150 },
];
const AHEAD: Server = {
  name: "store-1",
  x: 570,
  y: 210,
  note: "clock 5 min ahead",
  look: "faulty",
  isLow: true,
};
const NEAREST: Server = { name: "store-2", x: 448, y: 210, isLow: true };
const REPLICAS: readonly Server[] = [{ name: "store-0", x: 509, y: 100 }, NEAREST, AHEAD];
const CLIENT: Server = { name: "client", x: 350, y: 306, look: "client", isLow: true };

type Link = readonly [Server, Server];

const mesh = (servers: readonly Server[]) =>
  servers.flatMap((from, i) => servers.slice(i + 1).map((to): Link => [from, to]));

const LINKS: readonly Link[] = [
  ...mesh([LEADER, ...FOLLOWERS]),
  ...mesh(REPLICAS),
  [CLIENT, LEADER],
  [CLIENT, NEAREST],
];

const between = (from: number, to: number) => from + 0.45 * (to - from);
const pathOf = (from: Server, to: Server) => `M${from.x} ${from.y}L${to.x} ${to.y}`;

/** A drawing of the system that the home page offers to watch, with both of its faults. */
export function SystemPicture() {
  return (
    <svg
      className={styles.picture}
      viewBox="0 0 640 348"
      role="img"
      aria-label="A client uses five etcd servers and three store servers. A partition cuts off one etcd server, and the clock of one store server is five minutes ahead."
    >
      <Group x={4} width={344} title="etcd" />
      <Group x={364} width={272} title="store" />
      {[LEADER, ...FOLLOWERS].map((each) => (
        <path key={each.name} className={styles.cut} d={pathOf(CUT_OFF, each)} />
      ))}
      <path className={styles.partition} d="M104 60Q176 160 248 60" />
      <text className={styles.fault} x={256} y={60}>
        Partition
      </text>
      {LINKS.map(([from, to], i) => (
        <g key={i}>
          <path className={styles.link} d={pathOf(from, to)} />
          <circle
            className={styles.message}
            cx={between(from.x, to.x)}
            cy={between(from.y, to.y)}
            r={3.5}
          />
        </g>
      ))}
      {[CUT_OFF, LEADER, ...FOLLOWERS, ...REPLICAS, CLIENT].map((server) => (
        <Node key={server.name} server={server} />
      ))}
    </svg>
  );
}

function Group(props: { x: number; width: number; title: string }) {
  return (
    <g className={styles.group}>
      <rect x={props.x} y={4} width={props.width} height={284} rx={8} />
      <text x={props.x + 12} y={24}>
        {props.title}
      </text>
    </g>
  );
}

function Node({ server }: { server: Server }) {
  const { name, x, y, note, look, isLow = false } = server;
  const above = note === undefined ? -26 : -41;
  return (
    <g className={styles.node} data-look={look} transform={`translate(${x} ${y})`}>
      <circle r={look === "client" ? 14 : 19} />
      <text y={isLow ? 35 : above}>
        {name}
        <tspan className={styles.note} x={0} dy={15}>
          {note}
        </tspan>
      </text>
    </g>
  );
}
