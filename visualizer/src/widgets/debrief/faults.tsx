import type { Schema } from "../../api/client";
import { stopwatch } from "../../base/time";
import { Medal } from "../medal";
import styles from "./debrief.module.css";
import { Part } from "./part";
import { repairOf } from "./repair";

type Score = Schema<"Score">;

/** Each fault with its own time of repair and its two medals. */
export function Faults({ score, isOver }: { score: Score; isOver: boolean }) {
  return (
    score.faults.length > 0 && (
      <Part title="Faults">
        <ol className={styles.faults} aria-label="Faults">
          {score.faults.map((fault) => {
            const repair = repairOf(fault, isOver);
            return (
              <li key={fault.entry} data-state={repair.state}>
                <header>
                  <p>
                    <b>{fault.class}</b> on{" "}
                    {fault.nodes?.length ? fault.nodes.join(", ") : "all nodes"}{" "}
                    <span className="dim unbroken">from {stopwatch(fault.began ?? 0, 0)}</span>
                  </p>
                  <p className={styles.repair}>{repair.words}</p>
                </header>
                <Mark what="Detection" mark={fault.detection} />
                <Mark what="Resolution" mark={fault.resolution} />
              </li>
            );
          })}
        </ol>
      </Part>
    )
  );
}

/** The medals that belong to no single fault. */
export function Grades({ score }: { score: Score }) {
  return (
    <Part title="Whole drill">
      <div>
        <Mark what="Diagnosis" mark={score.calm} />
        <Mark what="Data loss" mark={score.dataLoss} />
        <Mark what="Harm" mark={score.harm} />
      </div>
      <p className="dim">The lowest of all medals is the result. Bronze is a pass.</p>
    </Part>
  );
}

function Mark(props: { what: string; mark: Schema<"Mark"> | undefined }) {
  return (
    props.mark && (
      <p className={styles.mark}>
        <span>{props.what}</span>
        <Medal medal={props.mark.medal} />
        <span className="dim">{props.mark.evidence}</span>
      </p>
    )
  );
}
