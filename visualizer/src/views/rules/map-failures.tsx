import { Button } from "@mantine/core";
import { useState } from "react";
import type { ApiResponse, Schema } from "../../api/client";
import { duration } from "../../base/time";
import { monitoringOf, requestFields } from "../../state/monitoring";
import { useGeneratedDrill, useStart } from "../../state/start";
import { ErrorMessage } from "../../widgets/error-message";
import styles from "./coverage-map.module.css";
import { SETTLE_SECONDS } from "./format";
import { findingOf } from "./map-findings";
import { FindingMark } from "./map-graph";
import { Remedy } from "./map-remedy";

type Job = ApiResponse<"/api/tunings/{tuning}">;

/** Failures of a coverage map; those beyond `limit` are shown on request. */
export function Failures(props: {
  failures: readonly Schema<"MapFailure">[];
  job: Job;
  limit?: number;
  /** For failures below the change that closes them. */
  hidesRemedy?: boolean;
}) {
  const { failures, job, hidesRemedy = false } = props;
  const [isExpanded, setExpanded] = useState(false);
  const shown = isExpanded ? failures : failures.slice(0, props.limit);
  return failures.length === 0 ? (
    <p className={styles.note}>No fault ran on it.</p>
  ) : (
    <ul className={styles.failures}>
      {shown.map((failure) => (
        <Failure key={failure.name} failure={failure} job={job} hidesRemedy={hidesRemedy} />
      ))}
      {shown.length < failures.length && (
        <li>
          <Button
            size="compact-xs"
            variant="subtle"
            onClick={() => {
              setExpanded(true);
            }}
          >
            Show all {failures.length}
          </Button>
        </li>
      )}
    </ul>
  );
}

function Failure(props: { failure: Schema<"MapFailure">; job: Job; hidesRemedy: boolean }) {
  const { failure, job } = props;
  const { name } = failure;
  const finding = findingOf(failure);
  const map = job.result?.map;
  return (
    <li>
      <div className={styles.head}>
        <p>
          <FindingMark finding={finding} /> {sentenceOf(failure)}
        </p>
        {finding === "gap" && <HostGap name={name} job={job} />}
        <OpenInSandbox name={name} job={job} />
      </div>
      <p className="dim">{[name, ...remarksOn(failure)].join(" · ")}</p>
      {!props.hidesRemedy && <Remedy failure={failure} isMapPartial={map?.partial === true} />}
    </li>
  );
}

/** Maps that earlier versions stored have no sentences. */
function sentenceOf({ sentence, description, risk, harm, responseText }: Schema<"MapFailure">) {
  const requests = harm.level === "none" ? "no harm to requests" : `requests: ${harm.text}`;
  return sentence ?? `${description}${risk ? `, so ${risk}` : ""}; ${requests}; ${responseText}`;
}

function remarksOn(failure: Schema<"MapFailure">): string[] {
  const { alike, alerts, findings, seconds, simulatedSeconds = seconds } = failure;
  const names = `${failure.namesComponent ? "a" : "no"} page names ${failure.component}`;
  return [
    alike.length > 0 && `${alike.length} alike`,
    failure.pagedRuns > 0 && names,
    findings.includes("many-pages") && `${failure.pagesAtOnce} pages in 5m`,
    ...alerts.map(
      ({ rule, quietAfterSeconds }) =>
        findings.includes("goes-quiet") &&
        quietAfterSeconds !== undefined &&
        `${rule} resolves after ${duration(quietAfterSeconds)}`,
    ),
    simulatedSeconds < seconds &&
      `${duration(simulatedSeconds)} of ${duration(seconds)} simulated, the rest computed`,
  ].filter((each) => each !== false);
}

/** The run that reproduces a failure, if there is one, and its monitoring. */
function reproductionOf(name: string, job: Job) {
  const run = job.reproductions?.find(({ failure }) => failure?.name === name);
  const profile = run?.profile;
  return {
    run,
    monitoring: monitoringOf({ ...job.order, ...(profile !== undefined && { profile }) }),
  };
}

/** Generates an incident from a gap, and opens it as its trainer. */
function HostGap({ name, job }: { name: string; job: Job }) {
  const generate = useGeneratedDrill();
  const start = useStart();
  const { system } = job.order;
  if (system === undefined) {
    return null;
  }
  const { monitoring } = reproductionOf(name, job);
  const host = () => {
    generate.mutate(
      { scenario: system, fault: name, ...requestFields(monitoring) },
      {
        onSuccess: (drill) => {
          start.mutate({ ...drill, monitoring, drill: true });
        },
      },
    );
  };
  const problem = generate.error ?? start.error;
  return (
    <div>
      <Button
        size="compact-xs"
        variant="default"
        aria-label={`Host a drill: ${name}`}
        loading={generate.isPending || start.isPending}
        onClick={host}
      >
        Host a drill
      </Button>{" "}
      {generate.isPending && (
        <span role="status" className="dim">
          Checking that the incident can be repaired…
        </span>
      )}
      {problem && <ErrorMessage problem={problem} />}
    </div>
  );
}

function OpenInSandbox({ name, job }: { name: string; job: Job }) {
  const start = useStart();
  const { run, monitoring } = reproductionOf(name, job);
  if (!run?.failure) {
    return null;
  }
  const { scenario, failure } = run;
  return (
    <>
      <Button
        size="compact-xs"
        variant="light"
        aria-label={`Open in sandbox: ${name}`}
        loading={start.isPending}
        onClick={() => {
          start.mutate({
            scenario,
            seed: failure.seed,
            model: job.model,
            monitoring,
            until: failure.fromSeconds + SETTLE_SECONDS,
            view: "alerts",
          });
        }}
      >
        Open in sandbox
      </Button>
      {start.error && <ErrorMessage problem={start.error} />}
    </>
  );
}
