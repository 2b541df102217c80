import { useState } from "react";
import { useSearchParams } from "wouter";
import { useWork } from "../../state/work";
import { Panel } from "../../widgets/panel";
import { draftOf, useDraft } from "./draft";
import { Intent } from "./intent";
import { Judgement } from "./judgement";
import { RuleText, useShipped } from "./rule-text";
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
    useShipped()[0]?.text ?? "",
  );
  const [problems, setProblems] = useState<readonly string[]>([]);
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
        <Intent
          draft={draft}
          change={change}
          onRefused={setProblems}
          onBegun={(kind, id) => {
            setAddress({ [kind]: id });
          }}
        />
      </div>
      <section className={styles.answer} aria-label="Results">
        {tuning !== null && <Judgement key={tuning} work={judged} draft={draft} change={change} />}
        {tuning === null && search !== null && <SearchResult key={search} work={searched} />}
        {tuning === null && search === null && <Explanation />}
      </section>
    </div>
  );
}

function Explanation() {
  return (
    <Panel title="How rules are tested">
      <div className={styles.explanation}>
        <p>
          <b>Evaluate</b> runs a scenario on many seeds, each with one fault and again without
          faults. It reports recall, time to detect and false positives for each rule, and
          recommends changes.
        </p>
        <p>
          <b>Find blind spots</b> injects random combinations of faults until the SLO is violated
          for two minutes without a page, then shrinks each finding to a minimal scenario.
        </p>
        <p className="dim">
          Both accept Prometheus rule files. You can reproduce each failing run in a sandbox and
          share results by URL.
        </p>
      </div>
    </Panel>
  );
}
