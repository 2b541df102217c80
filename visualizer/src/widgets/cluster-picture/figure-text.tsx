import type { Machine } from "../../state/cluster-map";
import { type Figure, stemOf } from "./figures";
import styles from "./figures.module.css";
import type { Line } from "./labels";
import { hasWrongClock, isHealthy, isLeading } from "./node-text";
import type { Seat } from "./seats";
import { SHAPES } from "./shapes";

const ICONS = {
  crown: "M1 10h10l.5-7L8.5 6 6 1.5 3.5 6 .5 3z",
  cross: "M2.5 1 6 4.5 9.5 1 11 2.5 7.5 6 11 9.5 9.5 11 6 7.5 2.5 11 1 9.5 4.5 6 1 2.5z",
  screen: "M1 2h10v6H7v1.5h2V11H3V9.5h2V8H1z",
  clock: "M6 1a5 5 0 1 0 .01 0zM6 3v3.2l2.2 1.3",
  bolt: "M7.5 0 2 7h3.2L4.5 12 10 5H6.8z",
};

/** The circle of a figure with its badges, and its label. */
export function FigureText(props: { seat: Seat; isTroubled: boolean }) {
  const { figure, label, lines, x, y, radius } = props.seat;
  const isPartlyFailed = figure.servers.some(isHealthy) && !figure.servers.every(isHealthy);
  return (
    <>
      <span
        className={label ? styles.label : "sr-only"}
        data-direction={label?.direction}
        style={
          label && {
            left: label.x - x + radius,
            top: label.y - y + radius,
            width: label.width,
            height: label.height,
          }
        }
      >
        {lines.map((line) => (
          <LineText key={line.kind + line.text} line={line} />
        ))}
        {props.isTroubled && <span className="sr-only">has faulty links</span>}
      </span>
      <span className={styles.circle}>
        {label ? <Emblem node={figure.servers[0]} /> : <span aria-hidden>{numberOf(figure)}</span>}
      </span>
      {label && <Timer node={figure.servers[0]} />}
      {figure.servers.some(isLeading) && <Badge icon="crown" />}
      {figure.servers.some(hasWrongClock) && <Badge icon="clock" />}
      {isPartlyFailed && <Badge icon="cross" />}
      {props.isTroubled && <Badge icon="bolt" />}
    </>
  );
}

export function LineText({ line }: { line: Line }) {
  return (
    <span className={styles.line} data-kind={line.kind} title={line.title}>
      {line.kind === "clock" && (
        <>
          <Icon icon="clock" /> <span className={styles.word}>clock </span>
        </>
      )}
      {line.text}{" "}
    </span>
  );
}

/** What is inside a circle: the term of a voter, or else a symbol. */
function Emblem({ node }: { node: Machine | undefined }) {
  if (!node || !isHealthy(node)) {
    return <Icon icon={node ? "cross" : "screen"} />;
  }
  if (!node.consensus) {
    return (
      <svg viewBox="0 0 12 12" aria-hidden>
        <path d={SHAPES[node.shape]} />
      </svg>
    );
  }
  return (
    <>
      <small className={styles.word}>term </small>
      <b>{node.consensus.term}</b>
    </>
  );
}

/** The time until a voter starts an election, as an arc around its circle. */
function Timer({ node }: { node: Machine | undefined }) {
  const timer = node && isHealthy(node) ? node.voter?.timer : undefined;
  return (
    timer && (
      <svg className={styles.timer} viewBox="-50 -50 100 100" aria-hidden>
        <circle
          r="46"
          pathLength={timer.timeoutSeconds}
          strokeDasharray={`${timer.remainingSeconds} ${timer.timeoutSeconds}`}
        />
      </svg>
    )
  );
}

/** `3` for `store-3`, and `×8` for eight servers. */
function numberOf({ id, names }: Figure): string {
  return names.length > 1 ? `×${names.length}` : id.slice(stemOf(id).length + 1);
}

export function Badge({ icon }: { icon: keyof typeof ICONS }) {
  return (
    <span className={styles.badge} data-icon={icon}>
      <Icon icon={icon} />
    </span>
  );
}

function Icon({ icon }: { icon: keyof typeof ICONS }) {
  return (
    <svg viewBox="0 0 12 12" data-icon={icon} aria-hidden>
      <path d={ICONS[icon]} />
    </svg>
  );
}
