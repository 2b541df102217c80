import type { Schema } from "../../api/client";
import type { Lesson } from "../../state/lessons";
import type { Course, Progress } from "./course";

export type Drill = Schema<"Briefing">;

/** Something that a trainee can do: take a lesson, or play a drill. */
export type Step = { kind: "lesson"; lesson: Lesson } | { kind: "drill"; drill: Drill };

export const allDrills = (course: Course): Drill[] => course.levels.flatMap((each) => each.drills);

export function lessonStep(course: Course, name: string | null | undefined): Step | undefined {
  const lesson = course.lessons.find((each) => each.name === name);
  return lesson && { kind: "lesson", lesson };
}

export function drillStep(course: Course, name: string | null | undefined): Step | undefined {
  const drill = allDrills(course).find((each) => each.name === name);
  return drill && { kind: "drill", drill };
}

/** The step that the server recommends. Someone without progress begins with the first one. */
export function nextStep(course: Course, progress: Progress | undefined): Step | undefined {
  return progress
    ? (lessonStep(course, progress.dueLesson) ?? drillStep(course, progress.next))
    : (lessonStep(course, course.lessons[0]?.name) ??
        drillStep(course, allDrills(course)[0]?.name));
}

export function keyOf(step: Step | undefined): string | undefined {
  return step && `${step.kind} ${step.kind === "lesson" ? step.lesson.name : step.drill.name}`;
}
