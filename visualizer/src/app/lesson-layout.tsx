import { useQueryClient } from "@tanstack/react-query";
import { type ReactNode, useEffect, useState } from "react";
import { useLocation } from "wouter";
import { useClock, useSandbox } from "../state/sandbox";
import { forgetShell, shellOf } from "../views/drill/shell";
import { Terminal } from "../views/drill/terminal";
import { useLessonStatus } from "../views/lesson/lesson";
import { LessonPanel } from "../views/lesson/lesson-panel";
import { ErrorMessage } from "../widgets/error-message";
import { PasteCommand } from "../widgets/safe-text";
import styles from "./lesson-layout.module.css";

/** Puts the steps of a lesson beside a view, and the terminal below it. */
export default function LessonLayout(props: {
  /** How often the sandbox had been rewound when its data was loaded. */
  rewinds: number;
  onRewound: (rewinds: number) => void;
  children: ReactNode;
}) {
  const { id, details } = useSandbox();
  const { data: status, error, refetch } = useLessonStatus();
  const [, navigate] = useLocation();
  const queries = useQueryClient();
  const [size, setSize] = useState<{ step: number; isLarge: boolean }>();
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
      forgetShell(id);
      void queries.resetQueries({ queryKey: [id] });
      onRewound(rewinds);
    }
  }, [id, onRewound, props.rewinds, queries, rewinds]);

  if (!status) {
    return error && <ErrorMessage problem={error} retry={refetch} />;
  }
  // A step without a view takes place in the terminal.
  const isLarge = size?.step === status.step ? size.isLarge : view === "";
  return (
    <div className={styles.lesson} data-large-terminal={isLarge}>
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
      <div className={styles.view} role="region" aria-label="View" tabIndex={0}>
        {props.children}
      </div>
      <Terminal
        isLarge={isLarge}
        setLarge={(large) => {
          setSize({ step: status.step, isLarge: large });
        }}
      />
    </div>
  );
}
