import { Button, NativeSelect } from "@mantine/core";
import { useRef, useState } from "react";
import { Panel } from "../../widgets/panel";
import { type Draft, type Edge, type Part, usageOf, valueOf } from "./corrections";
import styles from "./system.module.css";

const SHARES = ["50%", "20%", "5%"];

/** What a call can be, by the role of the caller. The other roles make no calls. */
const USAGES: Readonly<Record<string, readonly string[]>> = {
  application: ["required", "optional", ...SHARES],
  ingress: ["required", ...SHARES],
  queue: ["required"],
};

interface Correcting {
  draft: Draft;
  corrections: readonly string[];
  correct: (line: string) => void;
}

/** The calls of the selected part, or all of them, each with its source. */
export function Calls({ part, ...props }: Correcting & { part: Part | undefined }) {
  const table = useRef<HTMLTableElement>(null);
  const shown = props.draft.edges.filter(
    ({ from, to }) => !part || from === part.name || to === part.name,
  );
  return (
    <Panel title={part ? `Kind and calls of ${part.ownName}` : "Calls"}>
      <div key={part?.ownName} className={styles.stack}>
        {part && <Kind {...props} part={part} />}
        <NewCall {...props} part={part} />
      </div>
      <table ref={table} tabIndex={-1} aria-label="Calls" className={styles.calls}>
        <thead>
          <tr>
            <th scope="col">Call</th>
            <th scope="col">Use</th>
            <th scope="col">Source</th>
            <td />
          </tr>
        </thead>
        <tbody>
          {shown.map((edge) => (
            <Call
              key={`${edge.from}:${edge.to}`}
              {...props}
              edge={edge}
              // The button that has the focus is about to disappear.
              onRemove={() => table.current?.focus({ preventScroll: true })}
            />
          ))}
        </tbody>
      </table>
    </Panel>
  );
}

function Call(props: Correcting & { edge: Edge; onRemove: () => void }) {
  const { edge, correct } = props;
  const subject = `${edge.ownFrom}:${edge.ownTo}`;
  const ends = `from ${edge.ownFrom} to ${edge.ownTo}`;
  const usages = USAGES[props.draft.parts.find(({ name }) => name === edge.from)?.role ?? ""] ?? [];
  const usage = valueOf(props.corrections, subject) ?? usageOf(edge);
  return (
    <tr>
      <th scope="row">
        {edge.ownFrom} → {edge.ownTo}
      </th>
      <td>
        <NativeSelect
          size="xs"
          aria-label={`Call ${ends}`}
          data={[...new Set([...usages, usage])]}
          value={usage}
          onChange={(event) => {
            correct(`${subject}=${event.currentTarget.value}`);
          }}
        />
      </td>
      <td>
        <Source edge={edge} />
      </td>
      <td>
        <Button
          size="compact-xs"
          variant="subtle"
          aria-label={`Remove the call ${ends}`}
          disabled={usages.length === 0}
          onClick={() => {
            props.onRemove();
            correct(`${subject}=none`);
          }}
        >
          Remove
        </Button>
      </td>
    </tr>
  );
}

function Source({ edge: { source, evidence, corrected, answers } }: { edge: Edge }) {
  return (
    <>
      {source && !corrected && <code>{placeOf(source)} </code>}
      <span className="dim">{evidence}</span>
      {answers.map((answer) => (
        <p key={answer.subject} className="dim">
          {answer.statement}
          {answer.source && ` from ${placeOf(answer.source)}`} {answer.reason}
        </p>
      ))}
    </>
  );
}

function placeOf({ file, line }: NonNullable<Edge["source"]>): string {
  return line === null ? file : `${file}:${line}`;
}

/** A choice takes effect only with the button, because arrow keys pass through the other values. */
function NewCall({ draft, part, correct }: Correcting & { part: Part | undefined }) {
  const callers = draft.parts.filter(({ role }) => role in USAGES);
  const [from, setFrom] = useState(part?.reached === false ? undefined : part?.name);
  const [to, setTo] = useState(part?.reached === false ? part.name : undefined);
  const caller =
    callers.find(({ name }) => name === from) ??
    callers.find(({ role }) => role === "application") ??
    callers[0];
  const callees = draft.parts.filter(
    ({ name, role }) =>
      name !== caller?.name &&
      (caller?.role === "application" ? role !== "ingress" : role === "application") &&
      !draft.edges.some((edge) => edge.from === caller?.name && edge.to === name),
  );
  const callee = callees.find(({ name }) => name === to) ?? callees[0];
  return (
    <form
      className={styles.row}
      onSubmit={(event) => {
        event.preventDefault();
        if (caller && callee) {
          correct(`${caller.ownName}:${callee.ownName}=required`);
        }
      }}
    >
      <PartSelect label="Caller" parts={callers} chosen={caller} choose={setFrom} />
      calls
      <PartSelect label="Callee" parts={callees} chosen={callee} choose={setTo} />
      <Button size="xs" variant="default" type="submit" disabled={!callee}>
        Add the call
      </Button>
    </form>
  );
}

function PartSelect(props: {
  label: string;
  parts: readonly Part[];
  chosen: Part | undefined;
  choose: (name: string) => void;
}) {
  return (
    <NativeSelect
      size="xs"
      miw={120}
      aria-label={props.label}
      data={props.parts.map(({ name, ownName }) => ({ value: name, label: ownName }))}
      value={props.chosen?.name ?? ""}
      disabled={!props.chosen}
      onChange={(event) => {
        props.choose(event.currentTarget.value);
      }}
    />
  );
}

function Kind({ draft, part, corrections, correct }: Correcting & { part: Part }) {
  const drafted = part.product.toLowerCase() || (part.job ? "job" : part.role);
  const current = valueOf(corrections, part.ownName) ?? drafted;
  const [chosen, choose] = useState<string>();
  return (
    <form
      className={styles.row}
      onSubmit={(event) => {
        event.preventDefault();
        if (chosen !== undefined) {
          correct(`${part.ownName}=${chosen}`);
        }
      }}
    >
      <NativeSelect
        size="xs"
        aria-label={`Kind of ${part.ownName}`}
        data={[...new Set([...draft.kinds, current])]}
        value={chosen ?? current}
        onChange={(event) => {
          choose(event.currentTarget.value);
        }}
      />
      <Button size="xs" variant="default" type="submit">
        Change the kind
      </Button>
    </form>
  );
}
