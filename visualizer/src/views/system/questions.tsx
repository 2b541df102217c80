import { Button } from "@mantine/core";
import { useRef } from "react";
import { Panel } from "../../widgets/panel";
import { type Draft, forBrowser } from "./corrections";
import styles from "./system.module.css";

type Question = Draft["questions"][number];
type Decision = Question["decisions"][number];
type Correct = (...lines: string[]) => void;

/** Further items of one question are folded. */
const MAX_DECISIONS = 3;

/** Until these are settled, a map would be that of another system. */
const isBasic = ({ kind }: Decision) => kind === "environment" || kind === "unreached";

/** The draft's questions, the most important first, and what else it assumes. */
export function Questions({ draft, correct }: { draft: Draft; correct: Correct }) {
  const { questions, firstQuestions } = draft;
  const list = useRef<HTMLDivElement>(null);
  const answer: Correct = (...lines) => {
    // The button that has the focus is about to disappear.
    list.current?.focus({ preventScroll: true });
    correct(...lines);
  };
  const ask = (question: Question) => (
    <Asked key={question.text} question={question} answer={answer} />
  );
  const more = questions.slice(firstQuestions);
  const isUrgent = questions.some(({ decisions }) => decisions.some(isBasic));
  return (
    <Panel title="Confirm" {...(isUrgent && { level: "warn" })}>
      <div ref={list} tabIndex={-1} className={styles.list}>
        {questions.length === 0 && <p className="dim">There is nothing to confirm.</p>}
        {questions.slice(0, firstQuestions).map(ask)}
        {more.length > 0 && (
          <details>
            <summary>Less important ({more.length})</summary>
            {more.map(ask)}
          </details>
        )}
        {Object.entries(draft.notes).map(([heading, lines]) => (
          <details key={heading}>
            <summary>
              {heading} ({lines.length})
            </summary>
            {lines.map((line) => (
              <p key={line} className="dim">
                {line}
              </p>
            ))}
          </details>
        ))}
      </div>
    </Panel>
  );
}

function Asked({ question, answer }: { question: Question; answer: Correct }) {
  const { text, remedy, decisions } = question;
  const offer = (decision: Decision) => (
    <Choices key={decision.prompt} decision={decision} answer={answer} />
  );
  const more = decisions.slice(MAX_DECISIONS);
  return (
    <div className={styles.question}>
      <p className={decisions.length > 0 ? "dim" : undefined}>{text}</p>
      {decisions.length === 0 && <p className="dim">{forBrowser(remedy)}</p>}
      {decisions.slice(0, MAX_DECISIONS).map(offer)}
      {more.length > 0 && (
        <details>
          <summary>{more.length} more</summary>
          {more.map(offer)}
        </details>
      )}
    </div>
  );
}

function Choices({ decision, answer }: { decision: Decision; answer: Correct }) {
  return (
    <fieldset className={styles.choices}>
      <legend>{decision.prompt}</legend>
      {decision.choices.map(({ label, corrections }) => (
        <Button
          key={label}
          size="compact-xs"
          variant="default"
          title={corrections.join(", ")}
          onClick={() => {
            answer(...corrections);
          }}
        >
          {label}
        </Button>
      ))}
    </fieldset>
  );
}
