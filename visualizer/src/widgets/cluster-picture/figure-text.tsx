import { plural } from "../../base/plural";
import { duration } from "../../base/time";
import type { Machine } from "../../state/cluster-map";
import styles from "./cluster-picture.module.css";
import type { Figure } from "./figures";
import type { MemberNote } from "./membership";
import { absenceText, hasWrongClock, isHealthy, isLeading, stateText } from "./node-text";
import { SHAPES } from "./shapes";

const CROWN = "M1 10h10l.5-7L8.5 6 6 1.5 3.5 6 .5 3z";
const CROSS = "M2.5 1 6 4.5 9.5 1 11 2.5 7.5 6 11 9.5 9.5 11 6 7.5 2.5 11 1 9.5 4.5 6 1 2.5z";
const SCREEN = "M1 2h10v6H7v1.5h2V11H3V9.5h2V8H1z";

/** What a card says: the name, the state, and a wrong clock or the value of a key. */
export function FigureText(props: {
  figure: Figure;
  formerRole: string | undefined;
  isTroubled: boolean;
  notes: readonly MemberNote[];
  copy: Machine["copy"];
}) {
  const { names, servers, id } = props.figure;
  const [node] = servers;
  if (!node) {
    return (
      <>
        <b>
          <Icon path={SCREEN} /> {names.length > 1 ? plural(names.length, "client") : id}
        </b>
        <span className="dim">{names.length > 1 ? "send" : "sends"} requests</span>
      </>
    );
  }
  const isGroup = servers.length > 1;
  const mark = isLeading(node) ? CROWN : SHAPES[node.shape];
  return (
    <>
      <b>
        <Icon path={isHealthy(node) ? mark : CROSS} />{" "}
        {isGroup ? groupName(names, node.roleLabel) : id}
      </b>
      <span className={styles.state}>{stateOf(node, isGroup)}</span>
      {props.notes.map(({ text, isWarning }) => (
        <span key={text} className={isWarning ? styles.warning : undefined} title={text}>
          {text}
        </span>
      ))}
      {props.formerRole !== undefined && (
        <span className={styles.warning}>was the {props.formerRole}</span>
      )}
      {hasWrongClock(node) && <WrongClock servers={servers} />}
      {props.isTroubled && <span className={styles.warning}>has faulty links</span>}
      {!isGroup && props.copy && <Value copy={props.copy} />}
    </>
  );
}

const MAX_NAMED = 3;

/** Names a few numbered servers as `etcd 1, 2`, and counts more. */
function groupName(names: readonly string[], roleLabel: string): string {
  const stems = new Set(names.map((name) => name.replace(/-\d+$/, "")));
  const [stem = ""] = stems;
  return names.length <= MAX_NAMED && stems.size === 1
    ? `${stem} ${names.map((name) => name.slice(stem.length + 1)).join(", ")}`
    : `${names.length} × ${roleLabel}`;
}

function stateOf(node: Machine, isGroup: boolean): string {
  if (node.status === "off") {
    return "powered off";
  }
  // The members of a group can be in different terms.
  return isGroup && isHealthy(node) && node.consensus ? node.consensus.role : stateText(node);
}

function Icon({ path }: { path: string }) {
  return (
    <svg viewBox="0 0 12 12" aria-hidden>
      <path d={path} />
    </svg>
  );
}

/** The clocks of a group are all wrong in the same direction. */
function WrongClock({ servers }: { servers: readonly Machine[] }) {
  const offsets = servers.map((node) => node.clockOffsetSeconds ?? 0);
  const sizes = offsets.map((each) => Math.round(Math.abs(each) * 1000) / 1000);
  const range = [...new Set([Math.min(...sizes), Math.max(...sizes)].map(duration))].join("–");
  return (
    <span className={styles.clock}>
      <svg viewBox="0 0 12 12" aria-hidden>
        <path d="M6 1a5 5 0 1 0 .01 0zM6 3v3.2l2.2 1.3" />
      </svg>{" "}
      <span className={styles.word}>clock </span>
      {range} {(offsets[0] ?? 0) > 0 ? "ahead" : "behind"}
    </span>
  );
}

/** A value in an etcd member's log that is not committed follows in brackets. */
function Value({ copy }: { copy: NonNullable<Machine["copy"]> }) {
  if (copy.values.length === 0 && copy.replica === false) {
    return <i title={`It is not meant to have ${copy.key}`}>{absenceText(copy)}</i>;
  }
  const value = [...new Set(copy.values)].join(", ") || "no value";
  const pending = copy.pending?.at(-1);
  return (
    <code
      title={`${copy.key}: ${value}${pending === undefined ? "" : `; not committed: ${pending}`}`}
    >
      {copy.key}: {value}
      {pending !== undefined && <i> ({pending}?)</i>}
    </code>
  );
}
