import { Checkbox, Group, Pill, TextInput } from "@mantine/core";
import { type Draft, isHistoryOnly } from "./draft";
import styles from "./rules.module.css";

/** How much of a coverage map is simulated, and the answers to its questions. */
export function MapOptions(props: { draft: Draft; change: (change: Partial<Draft>) => void }) {
  const { draft, change } = props;
  return (
    <Group align="end" gap="sm" mt={6}>
      <TextInput
        size="xs"
        w={110}
        label="Time budget"
        placeholder="such as 2m"
        value={draft.timeBudget}
        onChange={(event) => {
          change({ timeBudget: event.currentTarget.value });
        }}
      />
      <Checkbox
        size="xs"
        mb={7}
        label="Exhaustive: simulate every run in full"
        checked={draft.exhaustive}
        onChange={(event) => {
          change({ exhaustive: event.currentTarget.checked });
        }}
      />
      {draft.set.map((answer) => (
        <Pill
          key={answer}
          mb={4}
          withRemoveButton
          removeButtonProps={{
            "aria-label": `Withdraw ${answer}`,
            "aria-hidden": false,
            tabIndex: 0,
          }}
          onRemove={() => {
            change({ set: draft.set.filter((each) => each !== answer) });
          }}
        >
          {answer}
        </Pill>
      ))}
    </Group>
  );
}

/** The rates of routine events, and the requirements. */
export function TuningOptions(props: { draft: Draft; change: (change: Partial<Draft>) => void }) {
  const { draft, change } = props;
  return (
    <details className={styles.options}>
      <summary>
        Routine events and requirements
        {draft.baseline + draft.require !== "" && " (customized)"}
      </summary>
      <TextInput
        size="xs"
        label="Routine events per week"
        placeholder="rolling-restart=2,pause=0 or off"
        disabled={isHistoryOnly(draft)}
        value={draft.baseline}
        onChange={(event) => {
          change({ baseline: event.currentTarget.value });
        }}
      />
      <TextInput
        size="xs"
        label="Requirements"
        placeholder="recall>=0.95,false-alerts<=1/week"
        value={draft.require}
        onChange={(event) => {
          change({ require: event.currentTarget.value });
        }}
      />
      <Checkbox
        size="xs"
        mt={6}
        label="Allow untested rules"
        checked={draft.allowUntested}
        onChange={(event) => {
          change({ allowUntested: event.currentTarget.checked });
        }}
      />
      <Checkbox
        size="xs"
        mt={6}
        label="Allow undelivered alerts"
        checked={draft.allowUndelivered}
        onChange={(event) => {
          change({ allowUndelivered: event.currentTarget.checked });
        }}
      />
      <Checkbox
        size="xs"
        mt={6}
        label="Allow assumptions"
        checked={draft.allowAssumed}
        onChange={(event) => {
          change({ allowAssumed: event.currentTarget.checked });
        }}
      />
    </details>
  );
}
