import styles from "./system-picture.module.css";

interface Server {
  readonly name: string;
  readonly x: number;
  readonly y: number;
  readonly note?: string;
  readonly look?: "leader" | "faulty";
}

const CUT_OFF: Server = { name: "etcd-0", x: 64, y: 136, note: "cut off", look: "faulty" };
const LEADER: Server = { name: "etcd-2", x: 220, y: 136, note: "new leader", look: "leader" };
const FOLLOWERS: readonly Server[] = [
  { name: "etcd-1", x: 220, y: 60 },
  { name: "etcd-3", x: 330, y: 98 },
  { name: "etcd-4", x: 330, y: 174 },
];
const AHEAD: Server = { name: "store-1", x: 528, y: 174, note: "5 min ahead", look: "faulty" };
const REPLICAS: readonly [Server, Server] = [
  { name: "store-0", x: 474, y: 84 },
  { name: "store-2", x: 582, y: 84 },
];
const CLIENT: Server = { name: "client", x: 374, y: 280 };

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
      <path className={styles.partition} d="M142 52V200" />
      <text className={styles.fault} x={142} y={42}>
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
