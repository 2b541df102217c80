import { Link } from "wouter";
import { useReadiness } from "../../state/readiness";
import { ErrorMessage } from "../../widgets/error-message";
import { Panel } from "../../widgets/panel";
import styles from "./team.module.css";

/** The people who train on this server, with the number of skills that each has shown. */
export function Members() {
  const { data, error, refetch } = useReadiness();
  return (
    <Panel
      title="People"
      className={styles.members}
      side={<Link href="/course?tab=readiness">Who is ready for on-call?</Link>}
    >
      {error && <ErrorMessage problem={error} retry={refetch} />}
      <ul>
        {data?.people.map(({ trainee, shown }) => (
          <li key={trainee}>
            <Link href={`/course?tab=readiness&trainee=${encodeURIComponent(trainee)}`}>
              {trainee}
            </Link>
            <div>
              {shown} of {data.skills.length} skills shown
            </div>
          </li>
        ))}
      </ul>
      <p className="dim">
        {data?.people.length === 0 ? "No trainee has finished a drill yet." : data?.notice}
      </p>
    </Panel>
  );
}
