import { Button, TextInput } from "@mantine/core";
import { useState } from "react";
import type { Schema } from "../api/client";
import { listed } from "../state/marks";
import { useOrder } from "../state/orders";
import styles from "./breaking.module.css";

/** Breaks something of a sandbox and mends it, with one click or with a command; for trainers. */
export function Breaking(props: {
  /** The one node that it is about, or else the whole cluster. */
  node?: string | undefined;
}) {
  const [command, setCommand] = useState("");
  const order = useOrder("/api/sandboxes/{id}/commands");
  const deeds = props.node === undefined ? CLUSTER : nodeDeeds(props.node);
  return (
    <div className={styles.breaking}>
      <div className={styles.deeds}>
        {deeds.map(([name, line]) => (
          <Button
            key={name}
            size="compact-xs"
            variant="default"
            title={line}
            disabled={order.isPending}
            onClick={() => {
              order.mutate({ command: line });
            }}
          >
            {name}
          </Button>
        ))}
        <Button
          size="compact-xs"
          variant="light"
          title={MEND}
          disabled={order.isPending}
          onClick={() => {
            order.mutate({ command: MEND });
          }}
        >
          Clear all faults
        </Button>
      </div>
      <form
        onSubmit={(event) => {
          event.preventDefault();
          order.mutate({ command });
        }}
      >
        <TextInput
          size="xs"
          aria-label="Command"
          list="faults"
          placeholder="Custom command: chaos …"
          value={command}
          error={order.error?.message}
          rightSectionWidth={56}
          rightSection={
            <Button size="compact-xs" type="submit" disabled={!command.trim() || order.isPending}>
              Run
            </Button>
          }
          onChange={(event) => {
            setCommand(event.currentTarget.value);
          }}
        />
        <datalist id="faults">
          {deeds.map(([name, line]) => (
            <option key={name} value={line} />
          ))}
        </datalist>
      </form>
      {order.data && <Done done={order.data} />}
    </div>
  );
}

/** The command as one would type it, and what came of it. */
function Done({ done }: { done: Schema<"Done"> }) {
  const nodes = done.outcome.flatMap((each) => each.nodes?.split(",") ?? []);
  const reasons = done.outcome.flatMap((each) => each.reason ?? []).join("; ");
  return (
    <p role="status" className={styles.done}>
      <code>{done.command}</code>{" "}
      {done.refused ? `was rejected: ${reasons}` : nodes.length > 0 && `on ${listed(nodes)}`}
    </p>
  );
}

type Deed = readonly [name: string, command: string];

const MEND = "chaos clear";

const CLUSTER: readonly Deed[] = [
  ["Partition 40 %", "chaos network partition --nodes 40%"],
  ["Crash leader", "chaos node crash --nodes leader"],
  ["Add 500 ms latency", "chaos network delay --latency 500ms --nodes all"],
  ["Drop 10 % of packets", "chaos network loss --probability 10% --nodes all"],
  ["Step clocks +5m", "chaos time jump --by +5m --duration 10m --nodes 20%"],
];

const nodeDeeds = (node: string): readonly Deed[] => [
  ["Partition", `chaos network partition --nodes ${node}`],
  ["Crash", `chaos node crash --nodes ${node}`],
  ["Pause", `chaos node pause --nodes ${node}`],
  ["Slow down", `chaos node slow --factor 10 --nodes ${node}`],
  ["Step clock +5m", `chaos time jump --by +5m --duration 10m --nodes ${node}`],
];
