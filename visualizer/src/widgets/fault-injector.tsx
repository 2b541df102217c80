import { Button, TextInput } from "@mantine/core";
import { useState } from "react";
import type { Schema } from "../api/client";
import { listNames } from "../state/marks";
import { usePost } from "../state/mutations";
import styles from "./fault-injector.module.css";

/** Lets trainers inject and clear faults with presets or a command. */
export function FaultInjector(props: {
  /** The target node; undefined for the whole cluster. */
  node?: string | undefined;
}) {
  const [command, setCommand] = useState("");
  const mutation = usePost("/api/sandboxes/{id}/commands");
  const presets = props.node === undefined ? CLUSTER_PRESETS : nodePresets(props.node);
  return (
    <div className={styles.injector}>
      <div className={styles.presets}>
        {presets.map(([name, line]) => (
          <Button
            key={name}
            size="compact-xs"
            variant="default"
            title={line}
            disabled={mutation.isPending}
            onClick={() => {
              mutation.mutate({ command: line });
            }}
          >
            {name}
          </Button>
        ))}
        <Button
          size="compact-xs"
          variant="light"
          title={CLEAR_FAULTS}
          disabled={mutation.isPending}
          onClick={() => {
            mutation.mutate({ command: CLEAR_FAULTS });
          }}
        >
          Clear all faults
        </Button>
      </div>
      <form
        onSubmit={(event) => {
          event.preventDefault();
          mutation.mutate({ command });
        }}
      >
        <TextInput
          size="xs"
          aria-label="Command"
          list="faults"
          placeholder="Custom command: chaos …"
          value={command}
          error={mutation.error?.message}
          rightSectionWidth={56}
          rightSection={
            <Button
              size="compact-xs"
              type="submit"
              disabled={!command.trim() || mutation.isPending}
            >
              Run
            </Button>
          }
          onChange={(event) => {
            setCommand(event.currentTarget.value);
          }}
        />
        <datalist id="faults">
          {presets.map(([name, line]) => (
            <option key={name} value={line} />
          ))}
        </datalist>
      </form>
      {mutation.data && <CommandResult done={mutation.data} />}
    </div>
  );
}

function CommandResult({ done }: { done: Schema<"Done"> }) {
  const nodes = done.outcome.flatMap((each) => each.nodes?.split(",") ?? []);
  const reasons = done.outcome.flatMap((each) => each.reason ?? []).join("; ");
  return (
    <p role="status" className={styles.done}>
      <code>{done.command}</code>{" "}
      {done.refused ? `was rejected: ${reasons}` : nodes.length > 0 && `on ${listNames(nodes)}`}
    </p>
  );
}

type Preset = readonly [name: string, command: string];

const CLEAR_FAULTS = "chaos clear";

const CLUSTER_PRESETS: readonly Preset[] = [
  ["Partition 40 %", "chaos network partition --nodes 40%"],
  ["Crash leader", "chaos node crash --nodes leader"],
  ["Add 500 ms latency", "chaos network delay --latency 500ms --nodes all"],
  ["Drop 10 % of packets", "chaos network loss --probability 10% --nodes all"],
  ["Step clocks +5m", "chaos time jump --by +5m --duration 10m --nodes 20%"],
];

const nodePresets = (node: string): readonly Preset[] => [
  ["Partition", `chaos network partition --nodes ${node}`],
  ["Crash", `chaos node crash --nodes ${node}`],
  ["Pause", `chaos node pause --nodes ${node}`],
  ["Slow down", `chaos node slow --factor 10 --nodes ${node}`],
  ["Step clock +5m", `chaos time jump --by +5m --duration 10m --nodes ${node}`],
];
