import { Button, Checkbox, TextInput } from "@mantine/core";
import { useState } from "react";
import { callApi } from "../api/client";
import { usePost } from "../state/mutations";
import { useOnce } from "../state/queries";
import { CommandResult } from "./command-result";
import styles from "./fault-injector.module.css";
import { groupPresets, nodePresets, type Preset } from "./fault-presets";

export function useApplicableFaults() {
  return useOnce(
    ["applicable-faults"],
    (details) => callApi("/api/sandboxes/{id}/applicable-faults", details),
    true,
  );
}

/** Lets trainers inject the faults of the sandbox's system, run a command, and clear faults. */
export function FaultInjector(props: {
  /** The target node; undefined for the whole system. */
  node?: string | undefined;
  /** Shows only the faults of this component, if it has any. */
  component?: string | undefined;
}) {
  const [command, setCommand] = useState("");
  const [showsAll, setShowsAll] = useState(false);
  const mutation = usePost("/api/sandboxes/{id}/commands");
  const { data, error } = useApplicableFaults();
  const all = data && props.node === undefined ? groupPresets(data, showsAll) : [];
  const own = all.filter(([component]) => component === props.component);
  const groups = own.length > 0 ? own : all;
  const ofNode = props.node === undefined ? [] : nodePresets(props.node);
  const button = ([name, line]: Preset) => (
    <Button
      key={`${name} ${line}`}
      size="compact-xs"
      variant={line === CLEAR_FAULTS ? "light" : "default"}
      className={styles.preset}
      title={line}
      disabled={mutation.isPending}
      onClick={() => {
        mutation.mutate({ command: line });
      }}
    >
      {name}
    </Button>
  );
  const lines = [...ofNode, ...groups.flatMap(([, presets]) => presets)].map(([, line]) => line);
  return (
    <div className={styles.injector}>
      {error && <p role="alert">{error.message}</p>}
      {groups.length > 0 && (
        <div className={styles.groups}>
          {groups.map(([component, presets], index) => (
            <details key={component} open={index === 0 && groups.length <= 2}>
              <summary>{component}</summary>
              <div className={styles.presets}>{presets.map(button)}</div>
            </details>
          ))}
        </div>
      )}
      <div className={styles.presets}>
        {ofNode.map(button)}
        {button(["Clear all faults", CLEAR_FAULTS])}
        {props.node === undefined && (
          <Checkbox
            size="xs"
            label="Show all faults"
            checked={showsAll}
            onChange={(event) => {
              setShowsAll(event.currentTarget.checked);
            }}
          />
        )}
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
          {[...new Set(lines)].map((line) => (
            <option key={line} value={line} />
          ))}
        </datalist>
      </form>
      {mutation.data && <CommandResult done={mutation.data} />}
    </div>
  );
}

const CLEAR_FAULTS = "chaos clear";
