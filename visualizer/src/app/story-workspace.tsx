import { Button } from "@mantine/core";
import { useMutation, useQueryClient } from "@tanstack/react-query";
import { type ReactNode, useEffect, useMemo } from "react";
import { useLocation } from "wouter";
import { callApi, type Schema } from "../api/client";
import type { Problem } from "../api/problem";
import { date, stopwatch } from "../base/time";
import { useClockControl } from "../state/mutations";
import { useLive } from "../state/queries";
import { useClock, useSandbox } from "../state/sandbox";
import { useSelectedTime } from "../state/selected-time";
import { saveTokens } from "../state/start";
import DrillView from "../views/drill/drill-view";
import { type Marker, StepMarkers } from "../widgets/chart-markers";
import { ErrorMessage } from "../widgets/error-message";
import { StepStatus } from "../widgets/step-status";
import styles from "./story-steps.module.css";

type Step = Schema<"StoryStep">;

/** Null unless the step has happened. */
const timeOf = ({ at, status }: Step) => (status === "waiting" ? null : at);

/**
 * The workspace with the steps of an incident as its task. They are also marked on its charts.
 *
 * @param props.view takes the place of the picture and the charts
 */
export default function StoryWorkspace({ view }: { view: ReactNode }) {
  const { steps, error, refetch } = useSteps();
  const markers = useMemo(
    () =>
      (steps ?? []).flatMap((step, i): Marker[] => {
        const at = timeOf(step);
        return at === null ? [] : [{ at, label: `${i + 1}. ${step.text}`, step: i + 1 }];
      }),
    [steps],
  );
  const content = (
    <aside aria-label="Steps">
      {error && <ErrorMessage problem={error} retry={refetch} />}
      <Steps steps={steps ?? []} />
    </aside>
  );
  return (
    <StepMarkers value={markers}>
      <DrillView guide={{ title: "Steps", content, view }} />
    </StepMarkers>
  );
}

function useSteps() {
  const { id } = useSandbox();
  const { state } = useClock();
  const queries = useQueryClient();
  const { data, error, refetch } = useLive(
    ["story"],
    (details) => callApi("/api/sandboxes/{id}/story", details),
    5,
  );
  // A sandbox that stands still is polled slowly, so the steps and charts would lag after a skip.
  useEffect(() => {
    void queries.invalidateQueries({ queryKey: [id] });
  }, [id, queries, state]);
  return { steps: data?.steps, error, refetch };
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

function Steps({ steps }: { steps: readonly Step[] }) {
  const { isOver, endSeconds = 0 } = useSandbox();
  const control = useClockControl();
  const takeover = useTakeover();
  const [, select] = useSelectedTime();
  return (
    <>
      {takeover.error && <ErrorMessage problem={takeover.error} />}
      <ol className={styles.steps}>
        {steps.map((step, i) => {
          const { name, text, command, recorded, status, detail } = step;
          const at = timeOf(step);
          return (
            <li key={name} data-status={status}>
              <b>{i + 1}</b>
              <div>
                {text !== command && <p>{text}</p>}
                {command !== "" && <code>{command}</code>}
                <p className={styles.facts}>
                  <StepStatus status={status} />
                  {recorded !== null && (
                    <span className="dim">recorded {date(recorded).slice(11)}</span>
                  )}
                </p>
                {status === "missed" && <p className="dim">{detail}</p>}
                {at !== null && (
                  <div className={styles.facts}>
                    <Button
                      size="compact-xs"
                      variant="default"
                      aria-label={`Show ${stopwatch(at, 0)}, step ${i + 1}`}
                      onClick={() => {
                        select(at);
                      }}
                    >
                      Show {stopwatch(at, 0)}
                    </Button>
                    <Button
                      size="compact-xs"
                      variant="light"
                      aria-label={`Take over from step ${i + 1}`}
                      disabled={at >= endSeconds}
                      loading={takeover.isPending && takeover.variables === name}
                      onClick={() => {
                        takeover.mutate(name);
                      }}
                    >
                      Take over
                    </Button>
                  </div>
                )}
              </div>
            </li>
          );
        })}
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
