import { Button, NativeSelect } from "@mantine/core";
import { useState } from "react";
import type { Schema } from "../../api/client";
import { type Monitoring, requestFields } from "../../state/monitoring";
import { useSweep } from "../../state/sweep";
import { Panel } from "../../widgets/panel";
import { ErrorMessage } from "../../widgets/error-message";
import { STARTER } from "./kinds";
import styles from "./library.module.css";
import { NumberField } from "./number-field";
import { lastSeedError, seedError } from "./numbers";
import { CloseSweep } from "./close-sweep";

/** Selects the scenario and seeds of a sweep. */
export function SweepForm(props: {
  scenarios: readonly Schema<"Scenario">[];
  scenario: string | undefined;
  monitoring: Monitoring;
}) {
  const [scenario, setScenario] = useState(props.scenario ?? STARTER);
  const [first, setFirst] = useState("1");
  const [last, setLast] = useState("20");
  const sweep = useSweep();
  const firstError = seedError(first);
  const lastError = lastSeedError(first, last);
  return (
    <Panel title="Seed sweep" side={<CloseSweep />} className={styles.above}>
      <p className={styles.lead}>
        Run a scenario once per seed, each with different random timing, and check its invariants
        and expectations. The rules, routing and profile selected below apply.
      </p>
      <form
        className={styles.sweep}
        onSubmit={(event) => {
          event.preventDefault();
          sweep.mutate({
            scenario,
            firstSeed: Number(first),
            lastSeed: Number(last),
            ...requestFields(props.monitoring),
          });
        }}
      >
        <NativeSelect
          size="xs"
          aria-label="Scenario"
          value={scenario}
          data={props.scenarios.filter((each) => !each.problem).map((each) => each.name)}
          onChange={(event) => {
            setScenario(event.currentTarget.value);
          }}
        />
        <NumberField label="First seed" value={first} problem={firstError} onChange={setFirst} />
        <NumberField label="Last seed" value={last} problem={lastError} onChange={setLast} />
        <Button
          size="xs"
          type="submit"
          loading={sweep.isPending}
          disabled={firstError !== undefined || lastError !== undefined}
        >
          Run sweep
        </Button>
      </form>
      {sweep.error && <ErrorMessage problem={sweep.error} />}
    </Panel>
  );
}
