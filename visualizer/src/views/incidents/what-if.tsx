import { Button, Checkbox, NativeSelect, TextInput } from "@mantine/core";
import { useState } from "react";
import type { Schema } from "../../api/client";
import { quantity } from "../../base/quantity";
import { duration } from "../../base/time";
import { Empty } from "../../widgets/empty";
import { Panel } from "../../widgets/panel";
import { Charts } from "./charts";
import { Basis, doubtOf } from "./check";
import { type Incident, useAnalysis } from "./incidents";
import styles from "./incidents.module.css";
import { AnalysisState, Warnings } from "./messages";
import { runTime } from "./times";

type Result = NonNullable<Schema<"IncidentWhatIf">["result"]>;

/** Moves the response in time, and compares both outcomes. */
export function WhatIf({ incident }: { incident: Incident }) {
  const analysis = useAnalysis(incident, "what-if");
  const [shift, setShift] = useState("10m");
  const [direction, setDirection] = useState("sooner");
  const [seed, setSeed] = useState("1");
  const [changes, setChanges] = useState(
    incident.changes.filter(({ response }) => response).map(({ id }) => id),
  );
  const result = analysis.status?.result;
  if (incident.changes.length === 0) {
    return (
      <Empty title="Nothing to move">
        The replay has no fault, so it does not reproduce the incident. Answer the facts above, or
        give a row a command.
      </Empty>
    );
  }
  return (
    <div className={styles.stack}>
      <form
        className={styles.stack}
        onSubmit={(event) => {
          event.preventDefault();
          const sooner = (direction === "sooner" ? "" : "-") + shift.replaceAll(" ", "");
          analysis.start({ sooner, changes, seed: Number(seed) });
        }}
      >
        <Checkbox.Group label="Actions to move" size="xs" value={changes} onChange={setChanges}>
          {incident.changes.map(({ id, at, description }) => (
            <Checkbox
              key={id}
              mt={4}
              size="xs"
              value={id}
              label={
                <>
                  {runTime(incident, at)} <code>{description}</code>
                </>
              }
            />
          ))}
        </Checkbox.Group>
        <div className={styles.row}>
          <TextInput
            required
            withAsterisk={false}
            size="xs"
            w={80}
            label="Shift"
            value={shift}
            onChange={(event) => {
              setShift(event.currentTarget.value);
            }}
          />
          <NativeSelect
            size="xs"
            aria-label="Direction"
            data={["sooner", "later"]}
            value={direction}
            onChange={(event) => {
              setDirection(event.currentTarget.value);
            }}
          />
          <TextInput
            required
            withAsterisk={false}
            size="xs"
            w={80}
            label="Seed"
            pattern="\d{1,15}"
            value={seed}
            onChange={(event) => {
              setSeed(event.currentTarget.value);
            }}
          />
          <Button size="xs" type="submit" loading={analysis.isStarting}>
            Compare
          </Button>
        </div>
        {incident.compressed && (
          <p className="dim">
            This scenario compresses time. The shift is in the time of the real incident; the
            results are in virtual time.
          </p>
        )}
      </form>
      <AnalysisState of={analysis}>
        {result && !result.outcomes && <Comparison incident={incident} result={result} />}
      </AnalysisState>
    </div>
  );
}

function Comparison({ incident, result }: { incident: Incident; result: Result }) {
  const { sooner, moves, curves } = result;
  const measures = result.measures.filter(({ notable }) => notable);
  const [showsAll, setShowsAll] = useState(false);
  return (
    <>
      <Warnings lines={result.warnings} />
      <Panel
        title={`If we had acted ${duration(Math.abs(sooner))} ${sooner > 0 ? "sooner" : "later"}`}
        {...doubtOf(result.check)}
        side={
          <Checkbox
            size="xs"
            label="Include differences below 10%"
            checked={showsAll}
            onChange={(event) => {
              setShowsAll(event.currentTarget.checked);
            }}
          />
        }
      >
        <div className={styles.stack}>
          {result.verdict !== undefined && <p className={styles.verdict}>{result.verdict}</p>}
          <Basis check={result.check} verdict={result.verdict} />
          <ul className={styles.times}>
            {moves.map(({ id, from, to, description }) => (
              <li key={id}>
                {runTime(incident, to)} instead of {runTime(incident, from)}:{" "}
                <code>{description}</code>
              </li>
            ))}
          </ul>
          <Measures measures={showsAll ? result.measures : measures} />
          <p className="dim">
            Both outcomes are simulated, with seed {result.seed}. Short events such as elections
            vary with the seed; try others before you rely on a small difference.
          </p>
        </div>
      </Panel>
      <Panel title="Both outcomes" className={styles.unclipped}>
        <Charts incident={incident} curves={curves} duration={result.duration} />
      </Panel>
    </>
  );
}

function Measures({ measures }: Pick<Result, "measures">) {
  if (measures.length === 0) {
    return <p>No difference to show.</p>;
  }
  return (
    <div className={styles.scroll} role="region" aria-label="Measures" tabIndex={0}>
      <table className={styles.table}>
        <thead>
          <tr>
            <th>Measure</th>
            <th>As it happened</th>
            <th>What if</th>
            <th>Change</th>
          </tr>
        </thead>
        <tbody>
          {measures.map(({ name, meaning, unit, base, shifted, change }) => (
            <tr key={name}>
              <th scope="row" title={meaning}>
                {name}
              </th>
              <td>{quantity(base, unit)}</td>
              <td>{quantity(shifted, unit)}</td>
              <td data-status={change}>{change !== "other" && change}</td>
            </tr>
          ))}
        </tbody>
      </table>
    </div>
  );
}
