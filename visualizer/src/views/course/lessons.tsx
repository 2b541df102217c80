import { Button } from "@mantine/core";
import { useSearchParams } from "wouter";
import { useCourse } from "../../state/course";
import { hasFinished, useLessonStart } from "../../state/lessons";
import { Panel } from "../../widgets/panel";
import type { Progress } from "./course";
import styles from "./course.module.css";

/** The lessons of the course, with those that a trainee has finished. */
export function Lessons({ progress }: { progress: Progress | undefined }) {
  const lessons = useCourse().data?.lessons ?? [];
  const [search] = useSearchParams();
  const start = useLessonStart();
  const open = lessons.filter((each) => !hasFinished(progress, each));
  const next = open.find(({ name }) => name === search.get("lesson")) ?? open[0];
  if (lessons.length === 0) {
    return null;
  }
  return (
    <Panel
      title="Lessons"
      side={
        <span className="dim">
          {lessons.length - open.length} of {lessons.length} finished
        </span>
      }
    >
      {start.error && <p role="alert">{start.error.message}</p>}
      <ol className={styles.lessons}>
        {lessons.map((lesson) => {
          const action = open.includes(lesson) ? "Open" : "Repeat";
          return (
            <li key={lesson.name}>
              <div>
                {action === "Repeat" && <span aria-hidden>✓ </span>}
                <b>{lesson.title}</b>
                {lesson === next && <b className={styles.next}>Next</b>}
                <p className="dim">{lesson.summary}</p>
              </div>
              <Button
                size="xs"
                variant={lesson === next ? "filled" : "default"}
                aria-label={`${action} the lesson: ${lesson.title}`}
                loading={start.isPending && start.variables === lesson.name}
                onClick={() => {
                  start.mutate(lesson.name);
                }}
              >
                {action}
              </Button>
            </li>
          );
        })}
      </ol>
    </Panel>
  );
}
