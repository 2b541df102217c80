import { Button } from "@mantine/core";
import { Link } from "wouter";
import { useNextLesson } from "../../state/lessons";
import { withTerms } from "../../widgets/term";
import styles from "./home.module.css";

/** The first lesson that the learner has not finished, if there is one. */
export function NextLesson() {
  const lesson = useNextLesson();
  return (
    lesson && (
      <section className={styles.lesson} aria-label="Next lesson">
        <div>
          <b>Next lesson: {lesson.title}</b>
          <p>{withTerms(lesson.summary)}</p>
        </div>
        <Button component={Link} href={`/course?lesson=${encodeURIComponent(lesson.name)}`}>
          Go to the lesson
        </Button>
      </section>
    )
  );
}
