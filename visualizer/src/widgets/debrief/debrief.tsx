import type { ReactNode } from "react";
import type { Schema } from "../../api/client";
import { Paragraphs } from "../paragraphs";
import { Commands } from "./commands";
import { Communication, Diagnoses } from "./communication";
import styles from "./debrief.module.css";
import { Faults, Grades } from "./faults";
import { AdviceText, Lead } from "./lead";
import { Outcome, Remaining } from "./outcome";
import { Part } from "./part";

/** What a debrief shows, whether it is stored or comes from a sandbox. */
export interface DebriefContents {
  readonly score: Schema<"Score">;
  readonly title?: string | undefined;
  readonly explanation?: readonly string[] | undefined;
  readonly path?: readonly Schema<"TypedLine">[] | undefined;
  readonly reference?: readonly Schema<"TypedLine">[] | undefined;
}

/** The score of a drill with its explanation: first what matters most, then the evidence. */
export function Debrief(props: {
  of: DebriefContents;
  isOver: boolean;
  /** Says whose commands it lists. */
  pathTitle: string;
  /** What to do next, beside the result. */
  next?: ReactNode;
  /** Says why the commands of the reference responder are missing. */
  referenceNote?: string | undefined;
  /** Ways to look closer, which need the sandbox. */
  tools?: ReactNode;
  /** The timeline, and anything else that comes last. */
  children?: ReactNode;
}) {
  const { score, title, explanation = [], path, reference } = props.of;
  const moreAdvice = props.isOver ? (score.lead?.moreAdvice ?? []) : [];
  return (
    <div className={styles.debrief}>
      <Lead score={score} title={title} isOver={props.isOver} next={props.next} />
      <Outcome score={score} isOver={props.isOver} />
      <Faults score={score} isOver={props.isOver} />
      <Remaining score={score} />
      <Grades score={score} />
      {explanation.length > 0 && (
        <Part title="What happened">
          <Paragraphs text={explanation.join("\n")} />
        </Part>
      )}
      <Communication score={score} />
      <Diagnoses score={score} />
      {moreAdvice.length > 0 && (
        <Part title="More advice">
          <ul>
            {moreAdvice.map((each) => (
              <li key={each.text}>
                <AdviceText of={each} />
              </li>
            ))}
          </ul>
        </Part>
      )}
      {path && (
        <Commands
          path={path}
          reference={reference}
          referenceNote={props.referenceNote}
          pathTitle={props.pathTitle}
        />
      )}
      {props.tools && <Part title="Look closer">{props.tools}</Part>}
      {props.children}
      {props.isOver && score.seed !== undefined && <p className="dim">Seed {score.seed}</p>}
    </div>
  );
}
