import styles from "./system-picture.module.css";

interface Server {
  readonly name: string;
  readonly x: number;
  readonly y: number;
  readonly note?: string;
  readonly look?: "leader" | "faulty";
}

const CUT_OFF: Server = { name: "etcd-0", x: 60, y: 118, note: "cut off", look: "faulty" };
const LEADER: Server = { name: "etcd-2", x: 204, y: 118, note: "new leader", look: "leader" };
const FOLLOWERS: readonly Server[] = [
  { name: "etcd-1", x: 338, y: 54 },
  { name: "etcd-3", x: 338, y: 118 },
  { name: "etcd-4", x: 338, y: 182 },
];
const AHEAD: Server = { name: "store-1", x: 525, y: 166, note: "5 min ahead", look: "faulty" };
const REPLICAS: readonly [Server, Server] = [
  { name: "store-0", x: 466, y: 70 },
  { name: "store-2", x: 584, y: 70 },
];
const CLIENT: Server = { name: "client", x: 340, y: 284 };

const LINKS: readonly (readonly [Server, Server])[] = [
  ...FOLLOWERS.map((each) => [LEADER, each] as const),
  ...REPLICAS.map((each) => [AHEAD, each] as const),
  REPLICAS,
  [CLIENT, LEADER],
  [CLIENT, AHEAD],
];

const pathOf = (from: Server, to: Server) => `M${from.x} ${from.y}L${to.x} ${to.y}`;

/** A drawing of the system that the home page offers to watch, with both of its faults. */
export function SystemPicture() {
  return (
    <svg
      className={styles.picture}
      viewBox="0 0 640 312"
      role="img"
      aria-label="A client uses five etcd servers and three store servers. A partition cuts off one etcd server, and the clock of one store server is five minutes ahead."
    >
      <Group x={4} width={386} title="etcd" />
      <Group x={414} width={222} title="Store" />
      <path className={styles.cut} d={pathOf(CUT_OFF, LEADER)} />
      <path className={styles.partition} d="M132 62V184" />
      <text className={styles.fault} x={132} y={52}>
        Partition
      </text>
      {LINKS.map(([from, to], i) => (
        <g key={i}>
          <path className={styles.link} d={pathOf(from, to)} />
          <circle
            className={styles.message}
            cx={(from.x + to.x) / 2}
            cy={(from.y + to.y) / 2}
            r={3.5}
          />
        </g>
      ))}
      {[CUT_OFF, LEADER, ...FOLLOWERS, AHEAD, ...REPLICAS, CLIENT].map((server) => (
        <Card key={server.name} server={server} />
      ))}
    </svg>
  );
}

function Group(props: { x: number; width: number; title: string }) {
  return (
    <g className={styles.group}>
      <rect x={props.x} y={4} width={props.width} height={216} rx={8} />
      <text x={props.x + 12} y={24}>
        {props.title}
      </text>
    </g>
  );
}

function Card({ server }: { server: Server }) {
  const { name, x, y, note, look } = server;
  const [width, height] = note === undefined ? [76, 32] : [92, 48];
  return (
    <g className={styles.card} data-look={look} transform={`translate(${x} ${y})`}>
      <rect x={-width / 2} y={-height / 2} width={width} height={height} rx={6} />
      <text y={note === undefined ? 5 : -3}>{name}</text>
      {note !== undefined && (
        <text className={styles.note} y={14}>
          {note}
        </text>
      )}
    </g>
  );
}
