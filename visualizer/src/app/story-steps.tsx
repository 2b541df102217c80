import { Button } from "@mantine/core";
import { useMutation } from "@tanstack/react-query";
import { useState } from "react";
import { useLocation } from "wouter";
import { callApi, type Schema } from "../api/client";
import type { Problem } from "../api/problem";
import { date, stopwatch } from "../base/time";
import { useClockControl } from "../state/mutations";
import { useSandbox } from "../state/sandbox";
import { useSelectedTime } from "../state/selected-time";
import { saveTokens } from "../state/start";
import { type Step, timeOf } from "../state/story";
import { ErrorMessage } from "../widgets/error-message";
import { Severity } from "../widgets/severity";
import styles from "./story.module.css";

/** The outcomes that the list shows without a click. */
const SURPRISES: Partial<Record<Step["status"], { level: Schema<"Severity">; word: string }>> = {
  missed: { level: "alert", word: "did not happen" },
  omitted: { level: "warn", word: "left to you" },
  unchanged: { level: "none", word: "was already so" },
};

const ORIGINS: Partial<Record<Step["status"], string>> = {
  scripted: "The scenario did this.",
  emerged: "The system did this by itself.",
  checking: "Skew confirms this when the run ends.",
  "not-checked": "Skew has not checked this.",
};

/** The steps of a scenario. Choosing one shows its time in every view, and its details. */
export function StorySteps({ steps }: { steps: readonly Step[] }) {
  const { isOver, endSeconds = 0 } = useSandbox();
  const control = useClockControl();
  const [, select] = useSelectedTime();
  const [chosen, choose] = useState<string>();
  const toggle = (step: Step) => {
    const isOpening = step.name !== chosen;
    choose(isOpening ? step.name : undefined);
    select(isOpening ? (timeOf(step) ?? undefined) : undefined);
  };
  return (
    <>
      <ol className={styles.steps}>
        {steps.map((step, i) => (
          <li key={step.name} data-past={timeOf(step) !== null || undefined}>
            <StepButton step={step} number={i + 1} isOpen={step.name === chosen} toggle={toggle} />
            {step.name === chosen && <Details step={step} />}
          </li>
        ))}
      </ol>
      {!isOver && (
        <Button
          size="xs"
          variant="subtle"
          m={8}
          onClick={() => {
            control({ action: "run-until", until: `${Math.ceil(endSeconds)}s` });
          }}
        >
          Skip to the end
        </Button>
      )}
    </>
  );
}

function StepButton(props: {
  step: Step;
  number: number;
  isOpen: boolean;
  toggle: (step: Step) => void;
}) {
  const { step } = props;
  const at = timeOf(step);
  const surprise = SURPRISES[step.status];
  return (
    <button
      type="button"
      className={styles.step}
      aria-expanded={props.isOpen}
      onClick={() => {
        props.toggle(step);
      }}
    >
      <b>{props.number}</b>
      <span>
        {step.text} {surprise && <Severity {...surprise} />}
      </span>
      {at !== null && <time>{stopwatch(at, 0)}</time>}
    </button>
  );
}

function Details({ step }: { step: Step }) {
  const { name, text, command, recorded, status, detail } = step;
  const { endSeconds = 0 } = useSandbox();
  const takeover = useTakeover();
  const at = timeOf(step);
  return (
    <div className={styles.details}>
      <p>
        {status === "waiting" ? "This has not happened yet." : (ORIGINS[status] ?? detail)}
        {recorded !== null &&
          step.recordedIsStated &&
          ` In the real incident, it was at ${date(recorded).slice(11)}.`}
      </p>
      {command !== "" && command !== text && <code>{command}</code>}
      {at !== null && at < endSeconds && (
        <Button
          size="compact-xs"
          variant="default"
          title="Opens a copy of the run at this step, without the later responses"
          loading={takeover.isPending}
          onClick={() => {
            takeover.mutate(name);
          }}
        >
          Respond yourself from here
        </Button>
      )}
      {takeover.error && <ErrorMessage problem={takeover.error} />}
    </div>
  );
}

/** Opens a branch in real time. */
function useTakeover() {
  const { details } = useSandbox();
  const [, navigate] = useLocation();
  return useMutation<Schema<"Founded">, Problem, string>({
    mutationFn: (step) =>
      callApi(
        "/api/sandboxes/{id}/story/takeover",
        { ...details, body: { step, speed: 1 } },
        "post",
      ),
    onSuccess: (branch) => {
      saveTokens(branch);
      navigate(`/sandboxes/${branch.id}/drill`);
    },
  });
}
