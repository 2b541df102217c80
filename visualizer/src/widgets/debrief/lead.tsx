import type { ReactNode } from "react";
import type { Schema } from "../../api/client";
import { MedalPicture } from "../medal";
import { Paragraphs } from "../paragraphs";
import styles from "./debrief.module.css";

const RESULTS: Record<Schema<"Medal">, string> = {
  gold: "Gold",
  silver: "Silver",
  bronze: "Bronze",
  fail: "Not passed",
  none: "No medal",
};

/** The first screen: the result, the next step, the cause and one piece of advice. */
export function Lead(props: {
  score: Schema<"Score">;
  title: string | undefined;
  isOver: boolean;
  next: ReactNode;
}) {
  const { medal, assisted, lead } = props.score;
  const caption = props.isOver ? "Final score" : "Score so far";
  return (
    <section className={styles.lead} aria-label="Result">
      <header>
        <MedalPicture medal={medal} />
        <div className={styles.result}>
          <p className="dim">{props.title ? `${caption} · ${props.title}` : caption}</p>
          <h2>
            {RESULTS[medal]}
            {assisted && <span className="dim"> (assisted)</span>}
          </h2>
          {lead && <p>{lead.summary}</p>}
        </div>
        {props.next}
      </header>
      {lead && (
        <dl>
          {lead.cause !== undefined && (
            <>
              <dt>Cause</dt>
              <dd>{lead.cause}</dd>
            </>
          )}
          {props.isOver && (
            <>
              <dt>Advice</dt>
              <dd>
                <AdviceText of={lead.advice} />
              </dd>
            </>
          )}
        </dl>
      )}
    </section>
  );
}

export function AdviceText({ of: advice }: { of: Schema<"DebriefAdvice"> }) {
  return (
    <>
      <Paragraphs text={advice.text} />
      {advice.command !== undefined && <code className={styles.command}>{advice.command}</code>}
    </>
  );
}
