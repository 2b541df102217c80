import { Button } from "@mantine/core";
import { Link } from "wouter";
import type { Schema } from "../../api/client";
import { useLessonStart } from "../../state/lessons";
import { ErrorMessage } from "../../widgets/error-message";
import styles from "./summary.module.css";

/** Leads to the lesson on what the run has shown, or else to the other scenarios. */
export function NextStep({ lesson }: { lesson: Schema<"RunSummary">["lesson"] }) {
  const start = useLessonStart();
  return (
    <section className={styles.card} aria-label="Next step" data-next>
      <h2>Next step</h2>
      {lesson ? (
        <>
          <p className={styles.next}>
            <b>{lesson.title}</b> {lesson.summary}
          </p>
          {start.error && <ErrorMessage problem={start.error} />}
          <Button
            loading={start.isPending}
            onClick={() => {
              start.mutate(lesson.name);
            }}
          >
            Start the lesson
          </Button>
        </>
      ) : (
        <>
          <p className={styles.next}>
            <b>Try another failure</b> The library has single faults and replays of public
            incidents.
          </p>
          <Button component={Link} href="/scenarios">
            Open the library
          </Button>
        </>
      )}
    </section>
  );
}
