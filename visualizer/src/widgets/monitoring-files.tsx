import { Button, NativeSelect } from "@mantine/core";
import { useState } from "react";
import { readText } from "../base/read-text";
import { type Monitoring, useBuiltIns, withFiles } from "../state/monitoring";
import styles from "./monitoring-files.module.css";
import { OpenFile } from "./open-file";

/** Selects rule files, an Alertmanager configuration and a monitoring profile. */
export function MonitoringFiles(props: {
  value: Monitoring;
  onChange: (value: Monitoring) => void;
}) {
  const { value } = props;
  const { rules, routing, profile } = value;
  const builtIn = useBuiltIns();
  const [problem, setProblem] = useState("");
  const change = (part: Partial<Monitoring>) => {
    setProblem("");
    props.onChange({ ...value, ...part });
  };
  const onError = (error: unknown) => {
    setProblem(error instanceof Error ? error.message : "The file cannot be read.");
  };
  const addRules = (...files: File[]) => {
    const own = rules.filter((file) => !builtIn.files.some(({ text }) => text === file.text));
    Promise.all(files.map((file) => readText(file))).then((added) => {
      change({ rules: withFiles(own, added) });
    }, onError);
  };
  const upload = (part: "routing" | "profile") => (file: File) => {
    readText(file).then(({ name, text }) => {
      if (text.trim() === "") {
        setProblem(`${name} is empty.`);
      } else {
        change({ [part]: text });
      }
    }, onError);
  };
  return (
    <div role="group" aria-label="Monitoring configuration" className={styles.files}>
      <OpenFile
        multiple
        size="xs"
        label="Alert rule files"
        title="Prometheus rule files, PrometheusRule manifests or Grafana exports"
        onFile={addRules}
      >
        Add rule files
      </OpenFile>
      <OpenFile
        size="xs"
        label="Alertmanager configuration"
        title="An Alertmanager configuration. Its credentials are not stored and its receivers are not contacted."
        onFile={upload("routing")}
      >
        Upload routing
      </OpenFile>
      <OpenFile
        size="xs"
        label="Profile file"
        title="Your job names, target labels and scrape interval"
        onFile={upload("profile")}
      >
        Upload profile
      </OpenFile>
      <NativeSelect
        size="xs"
        aria-label="Monitoring profile"
        value={profile}
        onChange={(event) => {
          change({ profile: event.currentTarget.value });
        }}
      >
        <option value="">default profile</option>
        {builtIn.profiles.map((name) => (
          <option key={name}>{name}</option>
        ))}
        {profile !== "" && !builtIn.profiles.includes(profile) && (
          <option value={profile}>custom profile</option>
        )}
      </NativeSelect>
      <div className={styles.chosen}>
        {routing !== "" && (
          <FileChip
            name="custom routing"
            onRemove={() => {
              change({ routing: "" });
            }}
          />
        )}
        {rules.map((file) => (
          <FileChip
            key={file.name}
            name={file.name}
            onRemove={() => {
              change({ rules: rules.filter((each) => each !== file) });
            }}
          />
        ))}
      </div>
      {problem !== "" && (
        <p role="alert" className={styles.problem}>
          {problem}
        </p>
      )}
    </div>
  );
}

/** A name that a click removes. */
export function FileChip(props: { name: string; onRemove: () => void }) {
  return (
    <Button
      size="compact-xs"
      variant="light"
      aria-label={`Remove ${props.name}`}
      rightSection={<span aria-hidden>×</span>}
      onClick={props.onRemove}
    >
      {props.name}
    </Button>
  );
}
