import { Button, MultiSelect, Select, Tabs } from "@mantine/core";
import { useState } from "react";
import type { ApiResponse } from "../../api/client";
import { useMyName } from "../../state/my-name";
import { usePost } from "../../state/mutations";
import { useClock } from "../../state/sandbox";
import { ErrorMessage } from "../../widgets/error-message";
import { ResponderName } from "../../widgets/my-name";
import { Entries } from "../../widgets/entries";
import { StatusUpdates } from "../../widgets/status-updates";
import styles from "./diagnosis.module.css";
import { useDrillState } from "./drill-state";
import {
  type Choices,
  classesOf,
  componentGroups,
  HEALTHY,
  membersOf,
  useChoices,
} from "./fault-classes";
import { StatusUpdateForm } from "./status-update";

type DrillState = ApiResponse<"/api/sandboxes/{id}/drill">;
interface Who {
  who?: string;
}

/** The forms for a diagnosis and a status update, each with its history. */
export function Diagnosis() {
  const isOver = useClock().state === "over";
  const { data: drill } = useDrillState();
  const { data: choices, error, refetch } = useChoices();
  const [name] = useMyName();
  const who = name.trim() ? { who: name.trim() } : {};
  const updates = drill?.statusUpdates ?? [];
  return (
    <Tabs defaultValue="diagnosis" className={styles.panel ?? ""}>
      <Tabs.List aria-label="Your response">
        <Tabs.Tab value="diagnosis">Diagnosis</Tabs.Tab>
        <Tabs.Tab value="status">Status update</Tabs.Tab>
      </Tabs.List>
      <Tabs.Panel value="diagnosis" className={styles.tab ?? ""} tabIndex={0}>
        {!isOver && choices && <DiagnosisForm who={who} choices={choices} />}
        {!choices && error && <ErrorMessage problem={error} retry={refetch} />}
        {isOver && drill?.claims.length === 0 && <p className="dim">No diagnosis was submitted.</p>}
        {drill && <History drill={drill} />}
        {!isOver && drill && <p className="dim">{penalties(drill)}</p>}
      </Tabs.Panel>
      <Tabs.Panel value="status" className={styles.tab ?? ""} tabIndex={0}>
        {!isOver && <StatusUpdateForm who={who} />}
        {isOver && updates.length === 0 && <p className="dim">No update was posted.</p>}
        <StatusUpdates of={[...updates].reverse()} />
      </Tabs.Panel>
    </Tabs>
  );
}

function penalties(drill: { exam?: boolean; scoresJudgment?: boolean }): string {
  if (drill.exam) {
    return "Incorrect diagnoses lower the medal. After a hint, you cannot pass this exam.";
  }
  return drill.scoresJudgment
    ? "Incorrect diagnoses lower the medal. Hints can too, but not below bronze."
    : "Time penalties: 30s per incorrect diagnosis; 30s, 1m and 2m for hints.";
}

/** It is no form element, so that Enter in a search field never submits a diagnosis. */
function DiagnosisForm(props: { who: Who; choices: Choices }) {
  const [names, setNames] = useState<string[]>([]);
  const [picked, setPicked] = useState<string | null>(null);
  const [isIncomplete, setIncomplete] = useState(false);
  const claim = usePost("/api/sandboxes/{id}/drill/claim", {}, () => {
    setNames([]);
    setPicked(null);
  });
  const hint = usePost("/api/sandboxes/{id}/drill/hint");
  const isExam = useDrillState().data?.exam;
  const classes = classesOf(props.choices, names);
  const faultClass = picked !== null && classes.has(picked) ? picked : null;
  const isHealthy = names.includes(HEALTHY);
  const members = membersOf(props.choices, names);
  const words = isHealthy ? "nothing" : faultClass && `${faultClass} ${names.join(",")}`;
  const submit = () => {
    setIncomplete(!words);
    if (words) {
      claim.mutate({ ...props.who, claim: words, interactive: true });
    }
  };
  const problem =
    (isIncomplete && !words ? "Choose a component, then what is wrong." : undefined) ??
    (claim.error ?? hint.error)?.message;
  return (
    <div className={styles.form}>
      <ComponentField choices={props.choices} names={names} setNames={setNames} />
      {!isHealthy && (
        <ClassField
          key={names.length === 0 ? "empty" : "chosen"}
          classes={classes}
          value={faultClass}
          setValue={setPicked}
          hasComponent={names.length > 0}
        />
      )}
      <div className={styles.buttons}>
        <Button size="xs" loading={claim.isPending} aria-label="Submit diagnosis" onClick={submit}>
          Submit
        </Button>
        <Button
          size="xs"
          variant="default"
          loading={hint.isPending}
          title="Successive hints reveal where to look, the fault type, the affected nodes and the repair"
          onClick={() => {
            hint.mutate(props.who);
          }}
        >
          {isExam ? "Hint (fails the exam)" : "Hint"}
        </Button>
        <ResponderName className={styles.name} />
      </div>
      {names.join() === "network" && (
        <p className="dim">Add the affected nodes, if there are any.</p>
      )}
      {members.length > 0 && (
        <p className="dim">
          This covers {members.join(", ")}. Choose the nodes at fault, unless you mean the whole
          service or the primary of a database.
        </p>
      )}
      {problem !== undefined && <p role="alert">{problem}</p>}
    </div>
  );
}

function ComponentField(props: {
  choices: Choices;
  names: string[];
  setNames: (names: string[]) => void;
}) {
  const [search, setSearch] = useState("");
  const [isOpen, setOpen] = useState(false);
  return (
    <MultiSelect
      size="xs"
      searchable
      selectFirstOptionOnChange={search !== ""}
      aria-label="Component"
      placeholder={props.names.length === 0 ? "1. Which component?" : "Add another"}
      nothingFoundMessage="No such component"
      data={componentGroups(props.choices, search)}
      filter={({ options }) => options}
      searchValue={search}
      onSearchChange={(text) => {
        setSearch(text);
        setOpen((wasOpen) => wasOpen || text !== "");
      }}
      dropdownOpened={isOpen}
      onDropdownOpen={() => {
        setOpen(true);
      }}
      onDropdownClose={() => {
        setOpen(false);
      }}
      value={props.names}
      onChange={(names) => {
        // An open list would cover the next field and take its click.
        setOpen(false);
        props.setNames(names.at(-1) === HEALTHY ? [HEALTHY] : names.filter((it) => it !== HEALTHY));
      }}
    />
  );
}

function ClassField(props: {
  classes: ReadonlyMap<string, string>;
  value: string | null;
  setValue: (value: string | null) => void;
  hasComponent: boolean;
}) {
  const { classes } = props;
  return (
    <Select
      size="xs"
      searchable
      selectFirstOptionOnChange
      disabled={!props.hasComponent}
      aria-label="What is wrong"
      placeholder="2. What is wrong?"
      nothingFoundMessage="No such fault in these components"
      maxDropdownHeight={320}
      data={[...classes.keys()]}
      renderOption={({ option }) => (
        <span>
          <b>{option.value}</b> <span className="dim">{classes.get(option.value)}</span>
        </span>
      )}
      value={props.value}
      onChange={props.setValue}
    />
  );
}

/** The diagnoses and hints so far, newest first. */
function History({ drill }: { drill: DrillState }) {
  const entries = [
    ...drill.claims.map(({ at, who, claim }) => ({ at, text: `${who}: ${claim}` })),
    ...(drill.refusedClaims ?? []).map(({ at, who, claim }) => ({
      at,
      text: `${who}: ${claim} (refused)`,
    })),
    ...drill.hints.map(({ at, hint }) => ({ at, text: `Hint: ${hint}` })),
  ]
    .sort((a, b) => a.at - b.at)
    .reverse();
  return <Entries label="Diagnoses and hints" of={entries} />;
}
