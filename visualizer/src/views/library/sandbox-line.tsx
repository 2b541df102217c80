import { ActionIcon, Button, Menu } from "@mantine/core";
import { useMutation, useQueryClient } from "@tanstack/react-query";
import { type ReactNode, useState } from "react";
import { Link } from "wouter";
import { type Answer, ask, send } from "../../api/client";
import type { Problem } from "../../api/problem";
import { saveFile } from "../../base/save-file";
import type { Reading } from "../../state/clock";
import { useCopy } from "../../state/copy";
import { useReading } from "../../state/sandbox";
import { invitation, tokenFor, tokenOfSandbox } from "../../state/tokens";
import styles from "./library.module.css";
import { age, silenceWords, stateWords } from "./sandbox-state";

const LOOK_AGAIN_MILLIS = 5000;

type Sandbox = Answer<"/api/sandboxes">["sandboxes"][number];

/** A sandbox to go on with, and what else can be done with it. */
export function SandboxLine(props: { sandbox: Sandbox; nowMillis: number }) {
  const { id, scenario, drill, created, unreadable } = props.sandbox;
  const { data, error } = useReading(id, LOOK_AGAIN_MILLIS);
  const [isLeaving, setIsLeaving] = useState(false);
  const download = useDownload(id);
  const isTrainer = data?.seed !== undefined;
  const name = data?.scenario ?? scenario ?? "Drill";
  return (
    <li
      className={styles.sandbox}
      onKeyDown={(event) => {
        if (event.key === "Escape") {
          setIsLeaving(false);
        }
      }}
    >
      <Link href={`/sandboxes/${id}/${drill ? "drill" : "cluster"}`}>
        <span className={styles.name}>
          {name}
          {drill && isTrainer && <span className={styles.kind}> drill</span>}
        </span>
        <State reading={data} problem={error} nowMillis={props.nowMillis} />
        <span className="dim">
          {[
            ...(data ? [isTrainer ? "trainer" : "on call"] : []),
            ...(isTrainer ? [`seed ${data.seed}`] : []),
            age(created, props.nowMillis),
          ].join(" · ")}
        </span>
      </Link>
      <Menu position="bottom-end" width={264}>
        <Menu.Target>
          <ActionIcon variant="subtle" color="gray" aria-label={`Actions for ${name} ${id}`}>
            <span aria-hidden>⋯</span>
          </ActionIcon>
        </Menu.Target>
        <Menu.Dropdown>
          <CopyItems id={id} />
          {isTrainer && (
            <Menu.Item
              onClick={() => {
                download.mutate();
              }}
            >
              Download recording
            </Menu.Item>
          )}
          {(isTrainer || unreadable !== undefined) && (
            <>
              <Menu.Divider />
              <Menu.Item
                className={styles.danger}
                onClick={() => {
                  setIsLeaving(true);
                }}
              >
                Delete…
              </Menu.Item>
            </>
          )}
        </Menu.Dropdown>
      </Menu>
      {unreadable !== undefined && <Complaint>{unreadable}</Complaint>}
      {download.isPending && <p className={styles.note}>Preparing the recording…</p>}
      {download.error && <Complaint>{download.error.message}</Complaint>}
      {isLeaving && (
        <Farewell
          id={id}
          name={name}
          keep={() => {
            setIsLeaving(false);
          }}
        />
      )}
    </li>
  );
}

function State(props: {
  reading: Reading | undefined;
  problem: Problem | null;
  nowMillis: number;
}) {
  const { reading, problem, nowMillis } = props;
  if (problem) {
    return <span title={problem.message}>{silenceWords(problem)}</span>;
  }
  if (!reading) {
    return (
      <span className={styles.late} title="The server restarted and is replaying this sandbox">
        restoring…
      </span>
    );
  }
  return <span>{stateWords(reading, nowMillis)}</span>;
}

function CopyItems(props: { id: string }) {
  const { id } = props;
  const token = tokenFor(`invitation ${id}`);
  return (
    <>
      <CopyItem text={`${location.origin}/sandboxes/${id}`}>Copy link</CopyItem>
      {token !== undefined && <CopyItem text={invitation(id, token)}>Copy trainee link</CopyItem>}
    </>
  );
}

function CopyItem(props: { text: string; children: string }) {
  const [isCopied, copy] = useCopy(props.text);
  return (
    <Menu.Item closeMenuOnClick={false} onClick={copy}>
      {isCopied ? "Copied" : props.children}
    </Menu.Item>
  );
}

/** Asks before a sandbox is gone for good. */
function Farewell(props: { id: string; name: string; keep: () => void }) {
  const { id, name, keep } = props;
  const queries = useQueryClient();
  const removal = useMutation<unknown, Problem>({
    mutationFn: () =>
      ask("/api/sandboxes/{id}", { path: { id }, token: tokenOfSandbox(id) }, "delete"),
    onSuccess: () => queries.invalidateQueries({ queryKey: ["sandboxes"] }),
  });
  return (
    <div role="alert" className={styles.question}>
      <p>Delete {name} for all users? It can only be restored from a recording.</p>
      {removal.error && <Complaint>{removal.error.message}</Complaint>}
      <Button
        size="compact-xs"
        variant="default"
        className={styles.danger}
        loading={removal.isPending || removal.isSuccess}
        onClick={() => {
          removal.mutate();
        }}
      >
        Delete
      </Button>
      <Button size="compact-xs" variant="default" onClick={keep}>
        Cancel
      </Button>
    </div>
  );
}

function Complaint(props: { children: ReactNode }) {
  return (
    <p role="alert" className={styles.complaint}>
      {props.children}
    </p>
  );
}

/** Lives through the sandbox once more on the server, and saves what comes of that. */
function useDownload(id: string) {
  return useMutation<unknown, Problem>({
    mutationFn: async () => {
      const details = { path: { id }, token: tokenOfSandbox(id) };
      const recording = await send("/api/sandboxes/{id}/recording", details);
      saveFile(`${id}.recording`, await recording.blob());
    },
  });
}
