import { useState } from "react";
import { useSearchParams } from "wouter";
import { useBuiltIns } from "../../state/monitoring";
import { useWork } from "../../state/work";
import { Panel } from "../../widgets/panel";
import { Coverage } from "./coverage";
import { draftOf, useDraft } from "./draft";
import { Intent } from "./intent";
import { Judgement } from "./judgement";
import { RuleText } from "./rule-text";
import styles from "./rules.module.css";
import { SearchResult } from "./search-result";

/** Rules at the left, what many futures say of them at the right: `?tuning=` or `?search=` has it. */
export default function RulesView() {
  const [address, setAddress] = useSearchParams();
  const tuning = address.get("tuning");
  const search = address.get("search");
  const judged = useWork("tuning", tuning);
  const searched = useWork("search", search);
  const order = tuning === null ? searched.data?.order : judged.data?.order;
  const { draft, change } = useDraft(
    tuning ?? search,
    order && draftOf(order),
    useBuiltIns().files.slice(0, 1),
  );
  const [problems, setProblems] = useState<readonly string[]>([]);
  const onBegun = (kind: "tuning" | "search", id: string) => {
    setAddress({ [kind]: id });
  };
  return (
    <div className={styles.rules} data-answered={(tuning ?? search) !== null || undefined}>
      <title>Rules · Skew</title>
      <h1 className="sr-only">Alert rules</h1>
      <div className={styles.question}>
        <RuleText
          draft={draft}
          problems={problems}
          change={(next) => {
            setProblems([]);
            change(next);
          }}
        />
        <Intent draft={draft} change={change} onRefused={setProblems} onBegun={onBegun} />
      </div>
      <section className={styles.answer} aria-label="Results">
        {tuning !== null && (
          <Judgement
            key={tuning}
            work={judged}
            onBegun={(id) => {
              onBegun("tuning", id);
            }}
            change={change}
          />
        )}
        {tuning === null && search !== null && <SearchResult key={search} work={searched} />}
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
