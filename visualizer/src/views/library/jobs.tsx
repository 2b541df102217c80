import { Button, NativeSelect } from "@mantine/core";
import { type ReactNode, useId, useState } from "react";
import { Link } from "wouter";
import type { ApiResponse, Schema } from "../../api/client";
import { plural } from "../../base/plural";
import { duration } from "../../base/time";
import { DEFAULT_SPEED, useDrillScenario, useStart } from "../../state/start";
import { absoluteUrl } from "../../base/base-path";
import { useCourse } from "../../state/course";
import { useMe } from "../../state/me";
import { CopyText } from "../../widgets/copy-text";
import { ErrorMessage } from "../../widgets/error-message";
import { HostButton } from "../../widgets/host-button";
import styles from "./home.module.css";
import { baseName, STARTER, shortName } from "./kinds";
import { SEED, StartButton } from "./start-button";

type Scenarios = readonly Schema<"Scenario">[];

/** Keeps a course drill apart from a scenario of the same name. */
const optionOf = ({ name = "" }: Schema<"Briefing">) => `course:${name}`;

export function TrainOnCall(props: { scenarios: Scenarios }) {
  const [chosen, setScenario] = useState<string>();
  const course = useCourse();
  const levels = course.data?.levels ?? [];
  const drills = levels.flatMap((level) => level.drills);
  const scenario = chosen ?? (drills[0] ? optionOf(drills[0]) : STARTER);
  const courseDrill = drills.find((each) => optionOf(each) === scenario)?.name;
  return (
    <Job
      title="Train on-call engineers"
      summary="Start with the lessons on clocks, quorums and elections. Then get paged, diagnose hidden faults, and finish with a score and a debrief."
    >
      <ScenarioPicker
        label="Drill"
        kind="drills"
        levels={levels}
        // The scenario's description would reveal the faults.
        describe={({ nodes, durationSeconds, detectionExercise }) =>
          detectionExercise
            ? `Detection exercise: ${plural(nodes, "node")}, ${duration(durationSeconds)} of virtual time; the faults heal by themselves`
            : `${plural(nodes, "node")}; runs until you resolve it, or for 30 minutes after the fault`
        }
        scenarios={props.scenarios}
        value={scenario}
        onChange={setScenario}
      />
      <div className={styles.actions}>
        <Button component={Link} href="/course" size="xs">
          Take the course
        </Button>
        {courseDrill === undefined ? (
          !course.isPending && (
            <>
              <StartButton start={{ scenario, drill: true }}>Host a drill</StartButton>
              <StartButton start={{ scenario, drill: true, solo: true, selfPaced: true }}>
                Practice solo
              </StartButton>
            </>
          )
        ) : (
          <>
            <HostButton drill={courseDrill}>Host a drill</HostButton>
            <Button
              component={Link}
              href={`/course?drill=${encodeURIComponent(courseDrill)}`}
              size="xs"
              variant="default"
            >
              Practice solo
            </Button>
          </>
        )}
        <a href={absoluteUrl("/operations")}>Operations handbook</a>
      </div>
    </Job>
  );
}

export function ValidateAlerts() {
  return (
    <Job
      title="Validate alerts"
      summary="Check your Prometheus alerts in three steps before you rely on them."
    >
      <ol className={styles.points}>
        <li>
          <Link href="/system">Audit</Link>: find alerts that cannot notify anyone.
        </li>
        <li>
          <Link href="/rules">History</Link>: see what they caught, and choose thresholds.
        </li>
        <li>
          <Link href="/system">Coverage map</Link>: find failures that page nobody.
        </li>
      </ol>
      <div className={styles.actions}>
        <Button component={Link} href="/system" size="xs">
          Audit your monitoring
        </Button>
        <StartButton start={{ scenario: STARTER, view: "alerts" }}>Watch alerts fire</StartButton>
      </div>
    </Job>
  );
}

export function ReplayIncident(props: { scenarios: Scenarios }) {
  const [scenario, setScenario] = useState("incidents/github-2018");
  return (
    <Job
      title="Replay an incident"
      summary="Turn your postmortem into a replay, and test today's rules and your action items on it. Or try a public incident."
    >
      <ScenarioPicker
        label="Incident"
        kind="incidents"
        describe={({ teaches }) => teaches}
        scenarios={props.scenarios}
        value={scenario}
        onChange={setScenario}
      />
      <div className={styles.actions}>
        <Button component={Link} href="/incidents" size="xs">
          Import a postmortem
        </Button>
        <StartButton start={{ scenario, view: "timeline" }}>Replay incident</StartButton>
        <HostIncident key={scenario} incident={baseName({ name: scenario })} />
        <Link href={`/editor?from=${encodeURIComponent(scenario)}`}>Edit a copy</Link>
      </div>
    </Job>
  );
}

/** Hosts the drill of a built-in incident, in which the response is left to the team. */
function HostIncident({ incident }: { incident: string }) {
  const start = useStart();
  const drill = useDrillScenario(incident);
  const host = () => {
    drill.mutate(undefined, {
      onSuccess: ({ scenario }) => {
        start.mutate({ scenario, seed: SEED, drill: true });
      },
    });
  };
  const problem = drill.error ?? start.error;
  return (
    <>
      <Button
        size="xs"
        variant="default"
        aria-label={`Host a drill: ${incident}`}
        loading={drill.isPending || start.isPending}
        onClick={host}
      >
        Host a drill
      </Button>
      {problem && (
        <div className={styles.error}>
          <ErrorMessage problem={problem} />
        </div>
      )}
    </>
  );
}

export function ControlOverHttp() {
  const me = useMe();
  const command = [
    `curl ${absoluteUrl("/api/sandboxes")}`,
    ...(me?.via === "none" ? [] : ['-H "Authorization: Bearer $SKEW_TOKEN"']),
    `-d '${JSON.stringify({ scenario: STARTER, seed: SEED, speed: DEFAULT_SPEED })}'`,
  ].join(" \\\n  ");
  return (
    <Job
      title="Control over HTTP"
      summary="Create sandboxes, inject faults, advance virtual time and run PromQL queries from scripts or CI."
    >
      <div className={styles.command}>
        <pre>{command}</pre>
        <CopyText text={command}>Copy command</CopyText>
      </div>
      <div className={styles.actions}>
        <Button component="a" href={absoluteUrl("/docs")} size="xs">
          API reference
        </Button>
        <StartButton start={{ scenario: STARTER }}>Create sandbox</StartButton>
        <a href={absoluteUrl("/openapi.json")}>OpenAPI spec</a>
      </div>
    </Job>
  );
}

function Job(props: { title: string; summary: string; children: ReactNode }) {
  const id = useId();
  return (
    <section className={styles.job} aria-labelledby={id}>
      <h2 id={id}>{props.title}</h2>
      <p>{props.summary}</p>
      {props.children}
    </section>
  );
}

/** Selects one of the valid scenarios of a kind, or a drill of the given course levels. */
function ScenarioPicker(props: {
  label: string;
  kind: string;
  levels?: ApiResponse<"/api/course">["levels"];
  describe: (scenario: Schema<"Scenario">) => string;
  scenarios: Scenarios;
  value: string;
  onChange: (name: string) => void;
}) {
  const choices = props.scenarios.filter(({ kind, problem }) => kind === props.kind && !problem);
  const selected = choices.find(({ name }) => name === props.value);
  const options = choices.map((each) => ({ value: each.name, label: shortName(each, choices) }));
  const groups = props.levels?.map(({ level, title, drills }) => ({
    group: `Level ${level}: ${title}`,
    items: drills.map((each) => ({ value: optionOf(each), label: each.title })),
  }));
  const level = groups?.find(({ items }) => items.some(({ value }) => value === props.value));
  return (
    <NativeSelect
      size="xs"
      label={props.label}
      description={selected ? props.describe(selected) : level?.group}
      inputWrapperOrder={["label", "input", "description"]}
      classNames={{ description: styles.teaches ?? "" }}
      data={groups ? [...groups, { group: "Practice drills", items: options }] : options}
      value={props.value}
      onChange={(event) => {
        props.onChange(event.currentTarget.value);
      }}
    />
  );
}
