import type { ReactNode } from "react";
import { duration } from "../../base/time";
import type { Machine } from "../../state/cluster-map";
import styles from "./group.module.css";
import { logColumns } from "./log-columns";
import {
  hasProcess,
  hasWrongClock,
  offsetText,
  timeOfDay,
} from "../../widgets/cluster-picture/node-text";

/** One fact about each node of a group. */
export interface Column {
  readonly name: string;
  readonly heading?: ReactNode;
  /** Takes the spare width. */
  readonly isWide?: boolean;
  readonly cell: (node: Machine) => ReactNode;
}

/**
 * The columns for the facts that the server has sent.
 *
 * @param dateMillis the true date of the scene
 */
export function columnsOf(members: readonly Machine[], dateMillis: number): Column[] {
  const clock: Column = {
    name: "Clock",
    cell: (node) => <Clock node={node} dateMillis={dateMillis} />,
  };
  const hasClocks = members.some((node) => node.clockOffsetSeconds !== null);
  return [...stateColumns(members), ...(hasClocks ? [clock] : [])];
}

function stateColumns(members: readonly Machine[]): Column[] {
  if (members.some((node) => node.voter)) {
    return voterColumns(members);
  }
  if (members.some((node) => node.copy)) {
    return copyColumns(members);
  }
  if (members.some((node) => node.transactions)) {
    return transactionColumns(members);
  }
  const consensus: Column[] = [
    { name: "Known leader", cell: (node) => node.consensus && (node.consensus.leader ?? "none") },
    { name: "Commit index", cell: (node) => node.consensus?.commitIndex.toLocaleString("en") },
  ];
  return [
    ...(members.some((node) => node.consensus) ? consensus : []),
    { name: "Queue delay", cell: (node) => hasProcess(node) && duration(node.queueSeconds) },
  ];
}

function voterColumns(members: readonly Machine[]): Column[] {
  const indexes = logColumns(members);
  const heading = (
    <>
      Log: terms, filled if committed
      <span className={styles.log}>
        {indexes.map((index, i) => (
          <span key={index} data-gap={followsGap(indexes, i)} title={`Entry ${index}`}>
            {index < 10_000 ? index : `…${String(index).slice(-2)}`}
          </span>
        ))}
      </span>
    </>
  );
  return [
    { name: "Election timer", cell: (node) => <Timer node={node} /> },
    { name: "Voted for", cell: (node) => <Vote node={node} /> },
    { name: "Log", heading, isWide: true, cell: (node) => <Log node={node} indexes={indexes} /> },
  ];
}

function followsGap(indexes: readonly number[], i: number): boolean {
  return (indexes[i] ?? 0) - (indexes[i - 1] ?? Infinity) > 1;
}

function Timer(props: { node: Machine }) {
  const timer = props.node.voter?.timer;
  return (
    timer && (
      <>
        <span className={styles.bar}>
          <span style={{ width: `${(100 * timer.remainingSeconds) / timer.timeoutSeconds}%` }} />
        </span>
        <small>{timer.remainingSeconds.toFixed(1)}s left</small>
      </>
    )
  );
}

function Vote(props: { node: Machine }) {
  const { name, voter, consensus } = props.node;
  if (!voter) {
    return null;
  }
  const ballots = consensus?.role === "pre-candidate" ? "pre-votes" : "votes";
  return (
    <>
      {voter.vote === name ? "itself" : (voter.vote ?? <span className="dim">nobody</span>)}
      {voter.granted.length > 0 && (
        <small title={voter.granted.join(", ")}>
          {voter.granted.length} of {consensus?.voters?.length} {ballots}
        </small>
      )}
    </>
  );
}

function Log(props: { node: Machine; indexes: readonly number[] }) {
  const { voter, consensus } = props.node;
  if (!voter || !consensus) {
    return null;
  }
  const label = `Log up to entry ${voter.lastIndex}, committed up to ${consensus.commitIndex}`;
  return (
    <span className={styles.log} role="img" aria-label={label} title={label}>
      {props.indexes.map((index, i) => {
        const range = voter.terms.find(
          (each) => each.firstIndex <= index && index <= each.lastIndex,
        );
        const held = index <= consensus.commitIndex ? "committed" : "pending";
        return (
          <span
            key={index}
            data-entry={index > voter.lastIndex ? "absent" : held}
            data-gap={followsGap(props.indexes, i)}
            data-commit={index === consensus.commitIndex}
          >
            {range?.term}
          </span>
        );
      })}
    </span>
  );
}

function copyColumns(members: readonly Machine[]): Column[] {
  const key = members.find((node) => node.copy)?.copy?.key ?? "";
  return [
    {
      name: key === "" ? "Value" : `Value of ${key}`,
      isWide: true,
      cell: (node) => <Values node={node} />,
    },
    {
      name: "Timestamp",
      cell: ({ copy }) => copy?.stamp !== undefined && timeOfDay(Date.parse(copy.stamp)),
    },
  ];
}

function Values(props: { node: Machine }) {
  const { copy } = props.node;
  if (copy?.values.length === 0) {
    return <span className="dim">{copy.stamp === undefined ? "no copy" : "deleted"}</span>;
  }
  return (
    <span className={styles.values}>
      {[...new Set(copy?.values)].map((value) => (
        <code key={value} title={value}>
          {value}
        </code>
      ))}
    </span>
  );
}

function transactionColumns(members: readonly Machine[]): Column[] {
  const most = Math.max(1, ...members.map((node) => node.transactions?.received ?? 0));
  const progress = ({ transactions: log }: Machine) =>
    log && (
      <>
        <span className={styles.bar}>
          <span style={{ width: `${(100 * log.applied) / most}%` }} />
          <span data-pending style={{ width: `${(100 * (log.received - log.applied)) / most}%` }} />
        </span>
        {log.source === undefined
          ? `${log.applied} committed`
          : `${log.applied} applied of ${log.received} received`}
      </>
    );
  return [
    { name: "Source", cell: ({ transactions }) => transactions && (transactions.source ?? "none") },
    { name: "Transactions", isWide: true, cell: progress },
  ];
}

function Clock(props: { node: Machine; dateMillis: number }) {
  const { clockOffsetSeconds: offset, status } = props.node;
  if (offset === null || status === "unreachable" || status === "off") {
    return null;
  }
  return (
    <span className={hasWrongClock(props.node) ? styles.wrong : undefined}>
      {timeOfDay(props.dateMillis + offset * 1000)}
      <small>{offsetText(offset)}</small>
    </span>
  );
}
