import { Link } from "wouter";
import { useCourse, useProgress } from "../../state/course";
import { useMe } from "../../state/me";
import { StartButton } from "../attempt-button";
import styles from "./debrief.module.css";

/**
 * Offers the next drill of the course, by the progress of today.
 *
 * @param props.trainee whose next drill; empty if the result was not recorded
 */
export function NextDrill({ trainee }: { trainee: string }) {
  return (
    // A guest of a game day has only the token of the sandbox, and no access to the course.
    useMe() && (
      <div className={styles.next}>
        {trainee !== "" && <Offer trainee={trainee} />}
        <Link href="/course">Back to the course</Link>
      </div>
    )
  );
}

function Offer({ trainee }: { trainee: string }) {
  const account = useMe()?.name;
  const progress = useProgress(trainee);
  const drills = useCourse().data?.levels.flatMap((level) => level.drills);
  // The cached progress is from before this drill, and would offer it again.
  const name = progress.isFetchedAfterMount ? progress.data?.next : undefined;
  const drill = drills?.find((each) => each.name === name);
  if (name === undefined || !drill) {
    return null;
  }
  return account === undefined || account === trainee ? (
    <>
      <StartButton request={{ trainee, drill: name }} isPrimary>
        Start next drill
      </StartButton>
      <p>Next: {drill.title}</p>
    </>
  ) : (
    <p>
      Next for {trainee}: {drill.title}
    </p>
  );
}
