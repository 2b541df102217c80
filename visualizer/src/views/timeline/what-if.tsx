import { Button, Checkbox, Progress, TextInput } from "@mantine/core";
import { useQuery } from "@tanstack/react-query";
import { useId, useState } from "react";
import { Link } from "wouter";
import { ask } from "../../api/client";
import { stopwatch } from "../../base/time";
import { useInstant } from "../../state/instant";
import { plain } from "../../state/marks";
import { useNow } from "../../state/questions";
import { useClock, useSandbox } from "../../state/sandbox";
import { Trouble } from "../../widgets/trouble";
import { ComparedFutures } from "./compared-futures";
import { titleOf, useFutures } from "./futures";
import styles from "./what-if.module.css";

/** What people try first; any command of a scenario will do. */
const IDEAS = [
  "chaos network heal",
  "chaos clear",
  "chaos node restart --nodes store-0",
  "chaos node quarantine --node store-0",
  "chaos raft step-down",
  "chaos writes freeze",
] as const;

/** Another future of the same past: what is left out or added makes the difference. */
export function WhatIf() {
  const { virtualSeconds } = useClock();
  const at = useInstant()[0] ?? virtualSeconds;
  const { data } = useNow(["acts"], (details) => ask("/api/sandboxes/{id}/forks", details), 5);
  const { tried, attempt } = useFutures();
  const [left, setLeft] = useState<readonly string[]>([]);
  const [command, setCommand] = useState("");
  const [chosen, setChosen] = useState<number>();
  const ideas = useId();
  const shown = tried[chosen ?? tried.length - 1];
  const isSame = left.length === 0 && command.trim() === "";
  return (
    <div className={styles.whatIf}>
      <form
        className={styles.wish}
        onSubmit={(event) => {
          event.preventDefault();
          setChosen(undefined);
          attempt({
            at,
            command: command.trim(),
            without: (data?.acts ?? []).filter(({ name }) => left.includes(name)),
          });
        }}
      >
        <Checkbox.Group label="Remove faults or actions" value={[...left]} onChange={setLeft}>
          <div className={styles.acts}>
            {data?.acts.map(({ name, at: when, command: line }) => (
              <Checkbox
                key={name}
                size="xs"
                value={name}
                label={`${stopwatch(when, 0)} ${plain(line)}`}
              />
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
          list={ideas}
          value={command}
          onChange={(event) => {
            setCommand(event.currentTarget.value);
          }}
        />
        <datalist id={ideas}>
          {IDEAS.map((idea) => (
            <option key={idea} value={idea} />
          ))}
        </datalist>
        <Button type="submit" size="xs">
          {isSame ? `Fork at ${stopwatch(at)}` : "Compare with baseline"}
        </Button>
      </form>
      {tried.length > 1 && (
        <div className={styles.tried} role="group" aria-label="Branches">
          {tried.map(({ wish }, i) => (
            <button
              key={i}
              type="button"
              aria-pressed={tried[i] === shown}
              onClick={() => {
                setChosen(i);
              }}
            >
              {titleOf(wish)}
            </button>
          ))}
        </div>
      )}
      {shown?.problem && <Trouble problem={shown.problem} />}
      {shown && !shown.problem && !shown.future && <Comparing />}
      {shown?.future && (
        <>
          <p className={styles.open}>
            <b>Branch: {titleOf(shown.wish)}</b>
            <Link href={`/sandboxes/${shown.future.id}/cluster`}>Open branch</Link>
          </p>
          {shown.future.comparison && <ComparedFutures comparison={shown.future.comparison} />}
        </>
      )}
    </div>
  );
}

const LOOK_AGAIN_MILLIS = 500;

/** How far the server is with living through both futures. */
function Comparing() {
  const { id, details } = useSandbox();
  const { data } = useQuery({
    queryKey: [id, "compared"],
    queryFn: ({ signal }) => ask("/api/sandboxes/{id}/forks", { ...details, signal }),
    refetchInterval: LOOK_AGAIN_MILLIS,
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
