import { Button, Menu, Progress } from "@mantine/core";
import { Link } from "wouter";
import { useCourse } from "../../state/course";
import { useLessonStart } from "../../state/lessons";
import { type Status, useLessonMove } from "./lesson";
import styles from "./lesson.module.css";
import { Step } from "./step";

/** The title of a lesson, and its current step. `run` runs a line in the terminal. */
export function LessonPanel({ status, run }: { status: Status; run: (line: string) => void }) {
  const isFinished = status.stage === "finished";
  const passed = isFinished ? status.step : status.step - 1;
  return (
    <section aria-label="Lesson" className={styles.panel}>
      <header className={styles.head}>
        <h1>{status.lesson.title}</h1>
        <div className={styles.place}>
          <span className="dim">
            Step {status.step} of {status.steps.length}
          </span>
          <GoBack status={status} />
        </div>
        <Progress
          size="xs"
          aria-label="Steps passed"
          value={(100 * passed) / status.steps.length}
        />
      </header>
      {isFinished ? (
        <Finished status={status} />
      ) : (
        <Step key={status.step} status={status} run={run} />
      )}
    </section>
  );
}

function GoBack({ status }: { status: Status }) {
  const move = useLessonMove();
  return (
    <Menu position="bottom-end">
      {move.error && <span role="alert">{move.error.message}</span>}
      <Menu.Target>
        <Button size="compact-xs" variant="default" loading={move.isPending}>
          Go back…
        </Button>
      </Menu.Target>
      <Menu.Dropdown>
        <Menu.Label>Rewind the system to the start of</Menu.Label>
        {status.steps.slice(0, status.step).map((title, index) => (
          <Menu.Item
            key={index}
            onClick={() => {
              move.mutate({ action: "back", step: index + 1 });
            }}
          >
            {index + 1}. {title}
          </Menu.Item>
        ))}
      </Menu.Dropdown>
    </Menu>
  );
}

function Finished({ status }: { status: Status }) {
  const { name, drill } = status.lesson;
  const lessons = useCourse().data?.lessons ?? [];
  const next = lessons[lessons.findIndex((each) => each.name === name) + 1];
  const start = useLessonStart();
  return (
    <div className={styles.step}>
      <h2>You have finished this lesson</h2>
      <p>The system is still yours to experiment with.</p>
      {next && (
        <>
          <p>
            Next: <b>{next.title}</b>. {next.summary}
          </p>
          <Button
            size="xs"
            loading={start.isPending}
            onClick={() => {
              start.mutate(next.name);
            }}
          >
            Open the next lesson
          </Button>
        </>
      )}
      {start.error && <p role="alert">{start.error.message}</p>}
      {drill !== undefined && (
        <Button
          component={Link}
          href={`/course?drill=${encodeURIComponent(drill)}`}
          size="xs"
          variant="default"
        >
          Practice it in a drill
        </Button>
      )}
      <Link href="/course">Back to the course</Link>
    </div>
  );
}
