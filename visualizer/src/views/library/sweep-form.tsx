import { Button, NativeSelect } from "@mantine/core";
import { useState } from "react";
import type { Schema } from "../../api/client";
import { type Monitoring, requestFields } from "../../state/monitoring";
import { useSweep } from "../../state/sweep";
import { Panel } from "../../widgets/panel";
import { Trouble } from "../../widgets/trouble";
import { FIRST } from "./kinds";
import styles from "./library.module.css";
import { NumberField } from "./number-field";
import { wrongLastSeed, wrongSeed } from "./numbers";
import { CloseSweep } from "./close-sweep";

/** Asks which seeds of which scenario to run. */
export function SweepForm(props: {
  scenarios: readonly Schema<"Scenario">[];
  scenario: string | undefined;
  monitoring: Monitoring;
}) {
  const [scenario, setScenario] = useState(props.scenario ?? FIRST);
  const [first, setFirst] = useState("1");
  const [last, setLast] = useState("20");
  const sweep = useSweep();
  const wrongFirst = wrongSeed(first);
  const wrongLast = wrongLastSeed(first, last);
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
        <NumberField label="First seed" value={first} problem={wrongFirst} onChange={setFirst} />
        <NumberField label="Last seed" value={last} problem={wrongLast} onChange={setLast} />
        <Button
          size="xs"
          type="submit"
          loading={sweep.isPending}
          disabled={wrongFirst !== undefined || wrongLast !== undefined}
        >
          Run sweep
        </Button>
      </form>
      {sweep.error && <Trouble problem={sweep.error} />}
    </Panel>
  );
}
