import { Button, Checkbox, Progress, TextInput } from "@mantine/core";
import { useQuery } from "@tanstack/react-query";
import { useId, useState } from "react";
import { Link } from "wouter";
import { callApi } from "../../api/client";
import { stopwatch } from "../../base/time";
import { useSelectedTime } from "../../state/selected-time";
import { useLive } from "../../state/queries";
import { useClock, useSandbox } from "../../state/sandbox";
import { ErrorMessage } from "../../widgets/error-message";
import { useApplicableFaults } from "../../widgets/fault-injector";
import { BranchComparison } from "./branch-comparison";
import { titleOf, useBranches } from "./branches";
import styles from "./what-if.module.css";

/** Suggested beside the faults of the system; any scenario command is accepted. */
const SUGGESTIONS = ["chaos network heal", "chaos clear"];

/** Forks the run with actions removed or added, and compares the branch with the baseline. */
export function WhatIf() {
  const { virtualSeconds } = useClock();
  const at = useSelectedTime()[0] ?? virtualSeconds;
  const { data } = useLive(["acts"], (details) => callApi("/api/sandboxes/{id}/forks", details), 5);
  const { branches, fork } = useBranches();
  const [removed, setRemoved] = useState<readonly string[]>([]);
  const [command, setCommand] = useState("");
  const [chosen, setChosen] = useState<number>();
  const faults = useApplicableFaults().data?.faults.map((each) => each.command) ?? [];
  const listId = useId();
  const shown = branches[chosen ?? branches.length - 1];
  const isSame = removed.length === 0 && command.trim() === "";
  return (
    <div className={styles.whatIf}>
      <form
        className={styles.form}
        onSubmit={(event) => {
          event.preventDefault();
          setChosen(undefined);
          fork({
            at,
            command: command.trim(),
            without: (data?.acts ?? []).filter(({ name }) => removed.includes(name)),
          });
        }}
      >
        <Checkbox.Group label="Remove faults or actions" value={[...removed]} onChange={setRemoved}>
          <div className={styles.acts}>
            {data?.acts.map(({ name, at: when, command: line, text = line }) => (
              <Checkbox key={name} size="xs" value={name} label={`${stopwatch(when, 0)} ${text}`} />
            ))}
            {data?.acts.length === 0 && (
              <p className="dim">This run has no faults or operator actions.</p>
            )}
          </div>
        </Checkbox.Group>
        <TextInput
          size="xs"
          label={`Add a command at ${stopwatch(at)}`}
          placeholder="chaos network heal"
          list={listId}
          value={command}
          onChange={(event) => {
            setCommand(event.currentTarget.value);
          }}
        />
        <datalist id={listId}>
          {[...new Set([...SUGGESTIONS, ...faults])].map((suggestion) => (
            <option key={suggestion} value={suggestion} />
          ))}
        </datalist>
        <Button type="submit" size="xs">
          {isSame ? `Fork at ${stopwatch(at)}` : "Compare with baseline"}
        </Button>
      </form>
      {branches.length > 1 && (
        <div className={styles.tried} role="group" aria-label="Branches">
          {branches.map(({ changes }, i) => (
            <button
              key={i}
              type="button"
              aria-pressed={branches[i] === shown}
              onClick={() => {
                setChosen(i);
              }}
            >
              {titleOf(changes)}
            </button>
          ))}
        </div>
      )}
      {shown?.problem && <ErrorMessage problem={shown.problem} />}
      {shown && !shown.problem && !shown.branch && <Comparing />}
      {shown?.branch && (
        <>
          <p className={styles.open}>
            <b>Branch: {titleOf(shown.changes)}</b>
            <Link href={`/sandboxes/${shown.branch.id}`}>Open branch</Link>
          </p>
          {shown.branch.comparison && <BranchComparison comparison={shown.branch.comparison} />}
        </>
      )}
    </div>
  );
}

const POLL_MILLIS = 500;

/** The progress of running the baseline and the branch. */
function Comparing() {
  const { id, details } = useSandbox();
  const { data } = useQuery({
    queryKey: [id, "compared"],
    queryFn: ({ signal }) => callApi("/api/sandboxes/{id}/forks", { ...details, signal }),
    refetchInterval: POLL_MILLIS,
    gcTime: 0,
  });
  const percent = Math.round(100 * (data?.compared ?? 0));
  return (
    <div className={styles.waiting} role="status">
      <p>Running the baseline and the branch to completion: {percent} %</p>
      <Progress value={percent} aria-label="Comparison progress" />
    </div>
  );
}
