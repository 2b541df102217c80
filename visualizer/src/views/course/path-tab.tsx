import { useDebouncedValue } from "@mantine/hooks";
import { useState } from "react";
import { useSearchParams } from "wouter";
import { plural } from "../../base/plural";
import { useProgress } from "../../state/course";
import { hasFinished } from "../../state/lessons";
import { useMyName } from "../../state/my-name";
import { StartButton } from "../../widgets/attempt-button";
import { MyName } from "../../widgets/my-name";
import { type Course, type Progress, withHelp } from "./course";
import { Meter } from "./meter";
import styles from "./path.module.css";
import { StepCard } from "./step-card";
import { OtherDrills, Path } from "./step-lists";
import { allDrills, drillStep, keyOf, lessonStep, nextStep } from "./steps";

const TYPING_MILLIS = 250;

/** The path of lessons and drills with one trainee's results, beside the selected step. */
export function PathTab({ course }: { course: Course }) {
  const trainee = useMyName()[0].trim();
  const [settled] = useDebouncedValue(trainee, TYPING_MILLIS);
  const { data, error, isLoading } = useProgress(settled);
  const progress = trainee === "" ? undefined : data;
  const [search] = useSearchParams();
  const [selected, select] = useState(
    drillStep(course, search.get("drill")) ?? lessonStep(course, search.get("lesson")),
  );
  const next = isLoading ? undefined : nextStep(course, progress);
  const shown = selected ?? next;
  const who = trainee === "" ? {} : { trainee };
  const view = { course, progress, next, shown, select };
  return (
    <div className={styles.columns}>
      <div className={styles.side}>
        <section className={styles.progress} aria-label="Your progress">
          <MyName label="Trainee" />
          <div role="status" className={styles.counts}>
            {trainee === ""
              ? "Enter your name to keep your progress."
              : (error?.message ?? <Counts course={course} progress={progress} />)}
          </div>
        </section>
        {shown && <StepCard step={shown} isNext={keyOf(shown) === keyOf(next)} who={who} />}
      </div>
      <div className={styles.lists}>
        <Path {...view} />
        <OtherDrills {...view}>
          <StartButton request={{ ...who, surprise: true }}>Surprise me</StartButton>
        </OtherDrills>
      </div>
    </div>
  );
}

function Counts({ course, progress }: { course: Course; progress: Progress | undefined }) {
  const drills = allDrills(course);
  const finished = course.lessons.filter((each) => hasFinished(progress, each)).length;
  const passed = progress?.passed ?? 0;
  const gameDays = progress?.gameDays ?? 0;
  return (
    <>
      {course.lessons.length > 0 && (
        <Meter done={finished} total={course.lessons.length}>
          {finished} of {course.lessons.length} lessons finished
        </Meter>
      )}
      <Meter done={passed} total={drills.length}>
        {passed} of {drills.length} drills passed{withHelp(progress, drills)}
        {gameDays > 0 && `, ${plural(gameDays, "game day")}`}
      </Meter>
    </>
  );
}
