import { Button, Checkbox } from "@mantine/core";
import { useMutation } from "@tanstack/react-query";
import { useState } from "react";
import { useLocation } from "wouter";
import { callApi } from "../../api/client";
import type { Problem } from "../../api/problem";
import { saveFile } from "../../base/save-file";
import { requestFields } from "../../state/monitoring";
import { useGeneratedDrill, useStart } from "../../state/start";
import { ErrorMessage } from "../../widgets/error-message";
import { Panel } from "../../widgets/panel";
import type { MonitoringField } from "./audit";
import type { Draft } from "./corrections";
import styles from "./system.module.css";

/** Starts a coverage map or a drill on the draft, or downloads it. */
export function NextSteps(props: { draft: Draft; audited: MonitoringField; isStale: boolean }) {
  const { draft, audited, isStale } = props;
  const [, navigate] = useLocation();
  const { scenario, rules, routing, profile } = draft;
  const monitoring = { rules, routing, profile };
  const [borrowsRules, setBorrowsRules] = useState(false);
  const hasRules = rules.length > 0;
  // A request without rules would get the built-in ones from the server.
  const canRun = !isStale && (hasRules || borrowsRules);
  const files = {
    ...(borrowsRules && { rules: draft.builtInRules }),
    ...requestFields(monitoring),
  };
  const map = useMutation<{ id: string }, Problem>({
    mutationFn: () =>
      callApi("/api/tunings", { body: { system: scenario, ...files, ...audited } }, "post"),
  });
  const generate = useGeneratedDrill();
  const start = useStart();
  const openMap = () => {
    generate.reset();
    map.mutate(undefined, {
      onSuccess: ({ id }) => {
        navigate(`/rules?tuning=${id}`);
      },
    });
  };
  const openDrill = (solo: boolean) => () => {
    map.reset();
    generate.mutate(
      { scenario, ...files },
      {
        onSuccess: (drill) => {
          start.mutate({ ...drill, monitoring, drill: true, solo, selfPaced: solo });
        },
      },
    );
  };
  const download = () => {
    const bytes = Uint8Array.from(atob(draft.project), (char) => char.charCodeAt(0));
    saveFile("skew-project.zip", new Blob([bytes], { type: "application/zip" }));
  };
  const problem = map.error ?? generate.error ?? start.error;
  const unreached = draft.parts.filter(({ reached }) => !reached).map(({ ownName }) => ownName);
  const isPreparing = generate.isPending || start.isPending;
  return (
    <Panel title="Use the draft">
      <div className={styles.stack}>
        {unreached.length > 0 && (
          <p>
            <b>No request or job reaches {unreached.join(", ")},</b> so a map does not test{" "}
            {unreached.length === 1 ? "its" : "their"} failures.
          </p>
        )}
        {!hasRules && <NoRules borrows={borrowsRules} onChange={setBorrowsRules} />}
        <div className={styles.row}>
          <Button size="xs" disabled={!canRun} loading={map.isPending} onClick={openMap}>
            Coverage map
          </Button>
          <Button
            size="xs"
            variant="default"
            disabled={!canRun}
            loading={isPreparing}
            onClick={openDrill(true)}
          >
            Start a drill
          </Button>
          <Button
            size="xs"
            variant="default"
            disabled={!canRun || isPreparing}
            onClick={openDrill(false)}
          >
            Host a drill
          </Button>
          <Button size="xs" variant="default" disabled={isStale} onClick={download}>
            Download project
          </Button>
        </div>
        <p className="dim" role="status">
          {isPreparing
            ? "Looking for a fault that hurts users. This can take minutes."
            : `The map shows which failures page nobody, with ${!hasRules && borrowsRules ? "the built-in rules" : "your rules"}.`}
        </p>
        {problem && <ErrorMessage problem={problem} />}
      </div>
    </Panel>
  );
}

function NoRules(props: { borrows: boolean; onChange: (borrows: boolean) => void }) {
  return (
    <>
      <p>
        <b>This draft has no alert rules,</b> so no failure would page anyone. Add your rule files
        for a map or a drill.
      </p>
      <Checkbox
        size="xs"
        label="Use the built-in rules instead"
        checked={props.borrows}
        onChange={(event) => {
          props.onChange(event.currentTarget.checked);
        }}
      />
    </>
  );
}
