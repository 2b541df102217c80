import { Button, Select } from "@mantine/core";
import { useSessionStorage } from "@mantine/hooks";
import { useMutation, useQueryClient } from "@tanstack/react-query";
import { useEffect, useRef } from "react";
import { callApi, type Schema } from "../../api/client";
import type { Problem } from "../../api/problem";
import { stopwatch } from "../../base/time";
import { useLive } from "../../state/queries";
import { useSandbox } from "../../state/sandbox";
import { ErrorMessage } from "../../widgets/error-message";
import { PasteCommand, SafeText } from "../../widgets/safe-text";
import { withTerms } from "../../widgets/term";
import styles from "./drill.module.css";
import { prefilled } from "./line";
import { linkedRunbook, useFollowedLinks } from "./runbook-links";

type Step = Schema<"Step">;

/** All runbooks, flagged if a firing alert links to them. */
export function useRunbooks() {
  return useLive(["runbooks"], (details) => callApi("/api/sandboxes/{id}/runbooks", details), 5);
}

/** The selected runbook, stored per tab. */
export function useChosenRunbook() {
  const { id } = useSandbox();
  return useSessionStorage<string | null>({
    key: `skew runbook ${id}`,
    defaultValue: null,
    getInitialValueInEffect: false,
  });
}

/** The selected runbook, by default that of a firing alert. */
export function Runbooks(props: {
  preferred: string | undefined;
  read: (page: string) => void;
  type: (line: string) => void;
  run: (line: string) => void;
}) {
  const [chosen, setChosen] = useChosenRunbook();
  const { data, error, refetch } = useRunbooks();
  const linked = data?.runbooks.filter((runbook) => runbook.calledFor) ?? [];
  const name = chosen ?? props.preferred ?? linked[0]?.name;
  const select = useRef<HTMLInputElement>(null);
  useEffect(() => {
    // Keeps the runbook open after its alert resolves.
    if (name !== undefined) {
      setChosen(name);
      select.current?.scrollIntoView({ block: "nearest" });
    }
  }, [name, setChosen]);
  if (!data) {
    return error && <ErrorMessage problem={error} retry={refetch} />;
  }
  if (name === undefined) {
    return (
      <>
        <p>No firing alert links to a runbook. Select one by symptom:</p>
        <Symptoms of={data.runbooks} choose={setChosen} />
      </>
    );
  }
  const others = linked.filter((runbook) => runbook.name !== name);
  return (
    <>
      <Select
        ref={select}
        size="xs"
        aria-label="Runbook"
        allowDeselect={false}
        data={data.runbooks.map((runbook) => ({ value: runbook.name, label: runbook.symptom }))}
        value={name}
        onChange={setChosen}
      />
      <Checklist key={name} name={name} choose={setChosen} {...props} />
      {others.length > 0 && (
        <>
          <p>Runbooks for other firing alerts:</p>
          <Symptoms of={others} choose={setChosen} />
        </>
      )}
    </>
  );
}

function Symptoms(props: { of: readonly Schema<"Runbook">[]; choose: (runbook: string) => void }) {
  return (
    <ul className={styles.symptoms}>
      {props.of.map((runbook) => (
        <li key={runbook.name}>
          <button
            type="button"
            className={styles.link}
            onClick={() => {
              props.choose(runbook.name);
            }}
          >
            {runbook.symptom}
          </button>
        </li>
      ))}
    </ul>
  );
}

function Checklist(props: {
  name: string;
  choose: (runbook: string) => void;
  read: (page: string) => void;
  type: (line: string) => void;
  run: (line: string) => void;
}) {
  const { name } = props;
  const { data, error, refetch } = useLive(["runbook", name], (details) =>
    callApi("/api/sandboxes/{id}/runbooks/{name}", { ...details, path: { ...details.path, name } }),
  );
  const { origin, follow } = useFollowedLinks(name, data?.steps, props.choose);
  if (!data) {
    return error && <ErrorMessage problem={error} retry={refetch} />;
  }
  if (data.steps.length === 0) {
    return (
      <article className={`${styles.handbook ?? ""} ${styles.document ?? ""}`}>
        <PasteCommand value={props.type}>
          <SafeText text={data.markdown ?? ""} />
        </PasteCommand>
      </article>
    );
  }
  const [alert] = data.alerts;
  return (
    <>
      {origin !== undefined && (
        <p>
          <button
            type="button"
            className={styles.link}
            onClick={() => {
              props.choose(origin);
            }}
          >
            Back to {origin}
          </button>
        </p>
      )}
      {data.steps.some(({ run }) => /\$[A-Z]{2}/.test(run)) && (
        <p className="dim">
          Replace variables in the commands, or set them first, as in <code>NAME=value</code>.
        </p>
      )}
      <ol className={styles.steps}>
        {data.steps.map((step) => (
          <Line
            key={step.number}
            runbook={name}
            step={step}
            type={props.type}
            run={props.run}
            follow={follow}
          />
        ))}
      </ol>
      <p className="dim">
        {data.contact && `Contact: ${data.contact}. `}
        {data.escalation && `Escalation: ${data.escalation}. `}
        {alert && (
          <button
            type="button"
            className={styles.link}
            onClick={() => {
              props.read(alert);
            }}
          >
            Read more in the handbook
          </button>
        )}
      </p>
    </>
  );
}

/** The icon and label of each state. A check that is done can have found a fault, so it has no tick. */
const ICONS: Readonly<Record<Step["state"] | "skipped", { icon: string; label: string }>> = {
  done: { icon: "●", label: "done" },
  skipped: { icon: "–", label: "skipped" },
  begun: { icon: "~", label: "applied, not yet verified" },
  next: { icon: "▸", label: "next" },
  open: { icon: "○", label: "to do" },
  "not-needed": { icon: "–", label: "not needed" },
};

function Line(props: {
  runbook: string;
  step: Step;
  follow: (runbook: string) => void;
  type: (line: string) => void;
  run: (line: string) => void;
}) {
  const { step } = props;
  const linked = linkedRunbook(step);
  const state = step.skipped ? "skipped" : step.state;
  const { icon } = ICONS[state];
  const label = linked && state === "begun" ? `continues in ${linked}` : ICONS[state].label;
  const needsValues = prefilled(step.run).placeholder > 0;
  const repeatLabel = state === "done" ? "Run again" : "Run";
  const runLabel = needsValues ? "Fill in and run…" : repeatLabel;
  return (
    <li className={styles[step.state]}>
      <span aria-hidden className={styles.sign}>
        {icon}
      </span>
      <div>
        <b>
          {step.if && <span className="dim">{step.if}: </span>}
          {step.do}
        </b>
        <span className="sr-only">, {label}</span>
        {state === "skipped" && (
          <span aria-hidden className="dim">
            {" "}
            skipped
          </span>
        )}
        {state !== "skipped" && step.since !== undefined && (
          <span className="dim">
            {state === "done" && <span aria-hidden> done</span>} at{" "}
            <time>{stopwatch(step.since, 0)}</time>
          </span>
        )}
        {step.state === "begun" && <p className="dim">{label}</p>}
        {step.problem && <p role="alert">{step.problem}</p>}
        {/* The note of a check says what to do about its result, so it outlasts the check. */}
        {step.why && step.state !== "not-needed" && <p className="dim">{withTerms(step.why)}</p>}
        {step.state !== "not-needed" && (
          <>
            {step.run && !linked && (
              <button
                type="button"
                className={styles.command}
                title="Paste into the terminal without running"
                onClick={() => {
                  props.type(step.run);
                }}
              >
                <code>{step.run}</code>
              </button>
            )}
            <div className={styles.tools}>
              {step.run && (
                <Button
                  size="compact-xs"
                  variant="default"
                  onClick={() => {
                    (needsValues ? props.type : props.run)(step.run);
                    if (linked) {
                      props.follow(linked);
                    }
                  }}
                >
                  {linked ? `Open ${linked}` : runLabel}
                </Button>
              )}
              {!step.ticksItself && step.state !== "done" && (
                <MarkDone runbook={props.runbook} step={step.number} />
              )}
            </div>
          </>
        )}
      </div>
    </li>
  );
}

function MarkDone(props: { runbook: string; step: number }) {
  const { id, details } = useSandbox();
  const queries = useQueryClient();
  const markDone = useMutation<unknown, Problem>({
    mutationFn: () =>
      callApi(
        "/api/sandboxes/{id}/runbooks/{name}/steps/{step}",
        {
          ...details,
          path: { ...details.path, name: props.runbook, step: String(props.step) },
        },
        "post",
      ),
    onSettled: () => queries.invalidateQueries({ queryKey: [id, "runbook"] }),
  });
  return (
    <Button
      size="compact-xs"
      variant="default"
      loading={markDone.isPending}
      title={markDone.error?.message}
      onClick={() => {
        markDone.mutate();
      }}
    >
      {markDone.error ? "Try again" : "Mark done"}
    </Button>
  );
}
