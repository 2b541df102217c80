import { useQueryClient } from "@tanstack/react-query";
import { type ReactNode, useEffect } from "react";
import { useLocation } from "wouter";
import { useClock, useSandbox } from "../state/sandbox";
import DrillView from "../views/drill/drill-view";
import { rewindShell, shellOf } from "../views/drill/shell";
import { useLessonStatus } from "../views/lesson/lesson";
import { LessonPanel } from "../views/lesson/lesson-panel";
import { ErrorMessage } from "../widgets/error-message";
import { PasteCommand } from "../widgets/safe-text";

/** The workspace with the steps of a lesson as its task. */
export default function LessonWorkspace(props: {
  /** How often the sandbox had been rewound when its data was loaded. */
  rewinds: number;
  onRewound: (rewinds: number) => void;
  /** Takes the place of the picture and the charts. */
  view: ReactNode;
}) {
  const { id, details } = useSandbox();
  const { data: status, error, refetch } = useLessonStatus();
  const [, navigate] = useLocation();
  const queries = useQueryClient();
  const { onRewound } = props;
  const { step, stage, rewinds = props.rewinds } = status ?? {};
  const clock = useClock();
  const pausedAt = clock.state === "paused" ? clock.virtualSeconds : undefined;
  const view = status?.page.view ?? "";

  useEffect(() => {
    if (view !== "") {
      navigate(`/sandboxes/${id}/${view}`, { replace: true });
    }
  }, [id, navigate, step, view]);

  // Views poll slowly while the clock is paused, but commands still change the system.
  useEffect(() => {
    void queries.invalidateQueries({ queryKey: [id] });
  }, [id, pausedAt, queries, stage]);

  useEffect(() => {
    if (rewinds !== props.rewinds) {
      rewindShell(id, details, rewinds);
      void queries.resetQueries({ queryKey: [id] });
      onRewound(rewinds);
    }
  }, [details, id, onRewound, props.rewinds, queries, rewinds]);

  if (!status) {
    return error && <ErrorMessage problem={error} retry={refetch} />;
  }
  const content = (
    <PasteCommand
      value={(line) => {
        shellOf(id, details).write(line);
      }}
    >
      <LessonPanel
        status={status}
        run={(line) => {
          shellOf(id, details).type(line);
        }}
      />
    </PasteCommand>
  );
  // A step without a view takes place in the terminal.
  const isInTerminal = view === "";
  return (
    <DrillView
      guide={{ title: "Lesson", content, view: props.view, isInTerminal, step: status.step }}
    />
  );
}
