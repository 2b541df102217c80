import type { ReactNode } from "react";
import { plural } from "../../base/plural";
import { hasFinished } from "../../state/lessons";
import { BestResult } from "./best-result";
import { type Course, type Progress, resultOf } from "./course";
import styles from "./path.module.css";
import { drillStep, keyOf, type Step } from "./steps";

interface View {
  course: Course;
  progress: Progress | undefined;
  next: Step | undefined;
  shown: Step | undefined;
  select: (step: Step) => void;
}

function isDone(step: Step, progress: Progress | undefined): boolean {
  return step.kind === "lesson"
    ? hasFinished(progress, step.lesson)
    : (resultOf(progress, step.drill.name)?.best.medal ?? "fail") !== "fail";
}

/** Each lesson beside the drill that practices it. */
export function Path(view: View) {
  const { course } = view;
  return (
    course.lessons.length > 0 && (
      <section>
        <h2>Your path</h2>
        <div className={`${styles.captions} dim`} aria-hidden>
          <span>Learn it in a lesson</span>
          <span>Practice it in a drill</span>
        </div>
        <ol className={styles.path}>
          {course.lessons.map((lesson, index) => {
            const drill = drillStep(course, lesson.drill);
            const last: Step = drill ?? { kind: "lesson", lesson };
            return (
              <li key={lesson.name} data-done={isDone(last, view.progress)}>
                <span className={styles.number} aria-hidden>
                  {index + 1}
                </span>
                <StepButton step={{ kind: "lesson", lesson }} view={view} />
                {drill && <StepButton step={drill} view={view} />}
              </li>
            );
          })}
        </ol>
      </section>
    )
  );
}

/** The drills that no lesson leads to, by level. The children go beside the heading. */
export function OtherDrills({ children, ...view }: View & { children: ReactNode }) {
  const paired = new Set(view.course.lessons.map((each) => each.drill));
  const levels = view.course.levels
    .map((level) => ({ ...level, drills: level.drills.filter(({ name }) => !paired.has(name)) }))
    .filter((level) => level.drills.length > 0);
  return (
    <section>
      <header className={styles.heading}>
        <h2>{view.course.lessons.length > 0 ? "More practice" : "Drills"}</h2>
        {children}
      </header>
      {levels.map((level) => (
        <section key={level.level} className={styles.level}>
          <h3>
            Level {level.level}: {level.title}
          </h3>
          <p className="dim">{level.summary}</p>
          <ul className={styles.drills}>
            {level.drills.map((drill) => (
              <li key={drill.name}>
                <StepButton step={{ kind: "drill", drill }} view={view} />
              </li>
            ))}
          </ul>
        </section>
      ))}
    </section>
  );
}

function StepButton({ step, view }: { step: Step; view: View }) {
  const result = step.kind === "drill" ? resultOf(view.progress, step.drill.name) : undefined;
  return (
    <button
      type="button"
      className={styles.step}
      aria-pressed={keyOf(step) === keyOf(view.shown)}
      onClick={() => {
        view.select(step);
      }}
    >
      <span className={styles.title}>
        {step.kind === "lesson" ? step.lesson.title : step.drill.title}
      </span>
      {keyOf(step) === keyOf(view.next) && <b className={styles.next}>Next</b>}
      {step.kind === "lesson" && isDone(step, view.progress) && (
        <span className={styles.finished}>✓ finished</span>
      )}
      {result && (
        <span className={styles.result}>
          <BestResult result={result} />
          <span className="dim">, {plural(result.attempts, "attempt")}</span>
        </span>
      )}
    </button>
  );
}
