import { Button } from "@mantine/core";
import { useState } from "react";
import type { ApiResponse, Schema } from "../../api/client";
import { Panel } from "../../widgets/panel";
import styles from "./coverage-map.module.css";
import { Failures } from "./map-failures";
import { FindingMark, MapGraph } from "./map-graph";
import { changesOf, failuresOf, findingsOf, plannedFaults } from "./map-findings";
import { Questions } from "./map-questions";

/** The service graph with its findings, then those findings or the failures of one component. */
export function CoverageMap(props: {
  map: Schema<"CoverageMap">;
  job: ApiResponse<"/api/tunings/{tuning}">;
  answers: readonly string[];
  onAnswer: (answers: string[]) => void;
}) {
  const { map, job } = props;
  const [selected, select] = useState<string>();
  const component = map.components.find(({ name }) => name === selected);
  return (
    <>
      <Panel title={map.provisional ? "Provisional coverage map" : "Coverage map"} flush>
        {map.provisional && (
          <p className={styles.note}>
            Results marked provisional have run only with the settings that Skew assumes. They can
            still become conditional, and pass no requirement.
          </p>
        )}
        <MapGraph
          map={map}
          selected={selected}
          select={(name) => {
            select(name === selected ? undefined : name);
          }}
        />
        <ul className={styles.key}>
          <li>
            <FindingMark finding="gap" text="gap" />: hurts users and does not always page
          </li>
          <li>
            <FindingMark finding="conditional" text="conditional" />: depends on a setting, a target
            or a delivery that Skew only assumes
          </li>
          <li>
            <FindingMark finding="unnoticed-risk" text="unnoticed" />: other damage that notifies
            nobody
          </li>
          <li>
            <FindingMark finding="page-without-harm" text="needless page" />: pages without harm to
            users
          </li>
          <li>Dashed: not run. Select a component to see all of its failures.</li>
        </ul>
      </Panel>
      {component ? (
        <Panel
          title={`Failures of ${component.name}`}
          flush
          side={
            <Button
              size="compact-xs"
              variant="subtle"
              onClick={() => {
                select(undefined);
              }}
            >
              Show all findings
            </Button>
          }
        >
          {component.like.length > 0 && (
            <p className={styles.note}>
              Faults that ran on the equivalent {component.like.join(", ")} stand for its own.
            </p>
          )}
          <Failures failures={failuresOf(map, component.name)} job={job} />
        </Panel>
      ) : (
        <>
          {map.changes && <Changes changes={map.changes} />}
          <Actions map={map} job={job} />
          <Questions
            questions={map.questions ?? []}
            answers={props.answers}
            onAnswer={props.onAnswer}
          />
          {findingsOf(map).map(({ title, failures }) => (
            <Panel key={title} title={title} flush>
              <Failures failures={failures} job={job} limit={5} />
            </Panel>
          ))}
        </>
      )}
      <PlannedFaults faults={plannedFaults(map, selected)} />
    </>
  );
}

/** The gaps, grouped by the change that closes them. */
function Actions(props: { map: Schema<"CoverageMap">; job: ApiResponse<"/api/tunings/{tuning}"> }) {
  const changes = changesOf(props.map);
  return changes.length === 0 ? null : (
    <Panel title="Changes that close the gaps" flush>
      {changes.map(({ action: { kind, text, how }, failures }) => (
        <div key={text} className={styles.action}>
          <h3>{text}</h3>
          {how.map((line, i) =>
            kind === "add-rule" && i === 0 ? (
              <code key={line}>{line}</code>
            ) : (
              <p key={line}>{line}</p>
            ),
          )}
          {failures.length > 0 && (
            <Failures failures={failures} job={props.job} limit={3} hidesRemedy />
          )}
        </div>
      ))}
    </Panel>
  );
}

function PlannedFaults({ faults }: { faults: readonly Schema<"MapFault">[] }) {
  return faults.length === 0 ? null : (
    <Panel title="Planned faults" flush>
      <details open={faults.some(({ outcome }) => outcome === "not-tested")}>
        <summary className={styles.note}>The outcome of each fault ({faults.length})</summary>
        <ul className={styles.failures}>
          {faults.map(({ name, outcome, reasonText, provisional }) => (
            <li key={name}>
              <p>
                <b>{name}</b>{" "}
                {outcome === "harmless" ? "no lasting harm to requests" : outcome.replace("-", " ")}
                {provisional && " (provisional)"} <span className="dim">{reasonText}</span>
              </p>
            </li>
          ))}
        </ul>
      </details>
    </Panel>
  );
}

function Changes({ changes }: { changes: NonNullable<Schema<"CoverageMap">["changes"]> }) {
  return changes.length === 0 ? null : (
    <Panel title="Changes from the baseline" flush>
      <ul className={styles.failures}>
        {changes.map(({ name, change, before, after }) => (
          <li key={name}>
            <p>
              <b>{name}</b> <span className="dim">{change.replaceAll("-", " ")}</span>
            </p>
            <p>
              Before: {before ?? "not run"}. Now: {after}.
            </p>
          </li>
        ))}
      </ul>
    </Panel>
  );
}

/** What the finished stages of a running map have shown. */
export function Preview({ lines = [] }: { lines: readonly string[] | undefined }) {
  return lines.length === 0 ? null : (
    <Panel title="Provisional results" flush>
      <p className={styles.preview}>{lines.join("\n")}</p>
    </Panel>
  );
}

/** The partial result of a job that is running or was stopped. */
export function GapsSoFar({ gaps = [] }: Pick<ApiResponse<"/api/tunings/{tuning}">, "gaps">) {
  return gaps.length === 0 ? null : (
    <Panel title="Gaps found so far" flush>
      <ul className={styles.failures}>
        {gaps.map(({ name, harm }) => (
          <li key={name}>
            <p>
              <FindingMark finding="gap" /> <b>{name}</b> {harm}, and a run paged nobody
            </p>
          </li>
        ))}
      </ul>
    </Panel>
  );
}
