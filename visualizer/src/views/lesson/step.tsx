import { Button } from "@mantine/core";
import { use, useEffect, useRef } from "react";
import { CommandText } from "../../widgets/command-text";
import { PasteCommand, SafeText } from "../../widgets/safe-text";
import { type Status, useLessonMove } from "./lesson";
import styles from "./lesson.module.css";
import { Question } from "./question";

interface StepProps {
  status: Status;
  run: (line: string) => void;
}

/** The instructions of a step, and what it needs next. */
export function Step({ status, run }: StepProps) {
  const { page, stage } = status;
  const heading = useRef<HTMLHeadingElement>(null);
  const task = useRef<HTMLDivElement>(null);
  useEffect(() => {
    heading.current?.focus();
  }, []);
  useEffect(() => {
    if (stage === "passed") {
      task.current?.scrollIntoView({ block: "nearest" });
    }
  }, [stage]);
  return (
    <div className={styles.step}>
      <h2 ref={heading} tabIndex={-1}>
        {status.steps[status.step - 1]}
      </h2>
      <SafeText text={page.text} explainsTerms />
      {page.run !== "" && <Command page={page} />}
      {status.slip && <Slip key={status.slip.text} slip={status.slip} />}
      <div ref={task} className={styles.task} data-stage={stage} aria-live="polite">
        <Task status={status} run={run} />
      </div>
    </div>
  );
}

function Command({ page }: { page: Status["page"] }) {
  const paste = use(PasteCommand);
  return (
    <details>
      <summary>Show and explain the command</summary>
      <button
        type="button"
        title="Paste into the terminal without running"
        onClick={() => paste?.(page.run)}
      >
        <CommandText text={page.run} />
      </button>
      <SafeText text={page.explain} explainsTerms />
    </details>
  );
}

/** What the learner has done that the lesson does not expect, and the way back. */
function Slip({ slip }: { slip: NonNullable<Status["slip"]> }) {
  const move = useLessonMove();
  const box = useRef<HTMLDivElement>(null);
  useEffect(() => {
    box.current?.scrollIntoView({ block: "nearest" });
  }, []);
  return (
    <div ref={box} role="alert" className={styles.slip}>
      <p>{slip.text}</p>
      {move.error && <p>{move.error.message}</p>}
      <Button
        size="xs"
        variant="default"
        loading={move.isPending}
        onClick={() => {
          move.mutate({ action: "back", step: slip.step });
        }}
      >
        Undo it: go back to step {slip.step}
      </Button>
    </div>
  );
}

function Task({ status, run }: StepProps) {
  switch (status.stage) {
    case "act":
      return status.feedback !== "" ? (
        <p>{status.feedback}</p>
      ) : (
        <p>
          Your turn. Type in the terminal, or click a command to paste it, and press Enter. If you
          already did this in an earlier step, go back to that step.
        </p>
      );
    case "wait":
      return (
        <>
          <p>This step passes once its effect shows in the metrics.</p>
          <Button
            size="xs"
            onClick={() => {
              run("wait");
            }}
          >
            Let time pass
          </Button>
        </>
      );
    case "answer":
      return <Question status={status} />;
    case "stuck":
      return <p>{status.feedback} Go back to try again.</p>;
    case "passed":
    case "finished":
      return <Passed status={status} />;
  }
}

function Passed({ status }: { status: Status }) {
  const move = useLessonMove();
  return (
    <>
      <b>✓ Passed</b>
      <SafeText text={status.page.conclusion} explainsTerms />
      {move.error && <p role="alert">{move.error.message}</p>}
      <Button
        size="xs"
        loading={move.isPending}
        onClick={() => {
          move.mutate({ action: "next", step: status.step });
        }}
      >
        {status.step === status.steps.length ? "Finish the lesson" : "Continue"}
      </Button>
    </>
  );
}
