import { useState } from "react";
import { useSearchParams } from "wouter";
import { useBuiltIns } from "../../state/monitoring";
import { useJob } from "../../state/job";
import { Panel } from "../../widgets/panel";
import { Coverage } from "./coverage";
import { draftOf, useDraft } from "./draft";
import { JobForm } from "./job-form";
import { TuningResult } from "./tuning-result";
import { RuleText } from "./rule-text";
import styles from "./rules.module.css";
import { SearchResult } from "./search-result";

/** The rule editor, and the result of the job in `?tuning=` or `?search=`. */
export default function RulesView() {
  const [params, setParams] = useSearchParams();
  const tuning = params.get("tuning");
  const search = params.get("search");
  const tuningJob = useJob("tuning", tuning);
  const searchJob = useJob("search", search);
  const request = tuning === null ? searchJob.data?.order : tuningJob.data?.order;
  const { draft, change } = useDraft(
    tuning ?? search,
    request && draftOf(request),
    useBuiltIns().files.slice(0, 1),
  );
  const [problems, setProblems] = useState<readonly string[]>([]);
  const onStarted = (kind: "tuning" | "search", id: string) => {
    setParams({ [kind]: id });
  };
  return (
    <div className={styles.rules} data-answered={(tuning ?? search) !== null || undefined}>
      <title>Rules · Skew</title>
      <h1 className="sr-only">Alert rules</h1>
      <div className={styles.inputs}>
        <RuleText
          draft={draft}
          problems={problems}
          change={(next) => {
            setProblems([]);
            change(next);
          }}
        />
        <JobForm draft={draft} change={change} onRejected={setProblems} onStarted={onStarted} />
      </div>
      <section className={styles.result} aria-label="Results">
        {tuning !== null && (
          <TuningResult
            key={tuning}
            job={tuningJob}
            draft={draft}
            onStarted={(id) => {
              onStarted("tuning", id);
            }}
            change={change}
          />
        )}
        {tuning === null && search !== null && <SearchResult key={search} job={searchJob} />}
        {tuning === null && search === null && (
          <>
            <Explanation />
            <Coverage draft={draft} change={change} />
          </>
        )}
      </section>
    </div>
  );
}

function Explanation() {
  return (
    <Panel title="How rules are tested">
      <div className={styles.explanation}>
        <p>
          <b>Evaluate</b> injects faults that affect the metrics your rules read, and runs routine
          events such as rolling restarts. It reports what pages, how soon, what is missed and what
          is noisy, and recommends changes.
        </p>
        <p>
          With <b>History</b>, it also tests the rules on your recorded metrics and incidents. Drag
          a threshold to see what it would have caught, and how often it would have paged.
        </p>
        <p>
          With a <b>System</b>, it runs every fault that applies to that system, and shows on its
          service graph which failures hurt users and page nobody.
        </p>
        <p>
          <b>Find blind spots</b> injects random combinations of faults until the SLO is violated
          for two minutes without a page, then shrinks each finding to a minimal scenario.
        </p>
        <p className="dim">
          Both use your rule files, Alertmanager routing and monitoring profile. You can reproduce
          each failing run in a sandbox and share results by URL.
        </p>
      </div>
    </Panel>
  );
}
