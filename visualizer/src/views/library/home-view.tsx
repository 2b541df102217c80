import { Link, Redirect, useSearchParams } from "wouter";
import { plural } from "../../base/plural";
import { useScenarios } from "../../state/scenarios";
import { sweepUrl } from "../../state/sweep";
import { ErrorMessage } from "../../widgets/error-message";
import { Term } from "../../widgets/term";
import styles from "./home.module.css";
import { ControlOverHttp, ReplayIncident, TrainOnCall, ValidateAlerts } from "./jobs";
import { NextLesson } from "./next-lesson";
import { RunningSandboxes } from "./running-sandboxes";
import { Tour } from "./tour";

/** The landing page: one card per job, next to the existing sandboxes. */
export default function HomeView() {
  const { data, error, refetch } = useScenarios();
  const [search] = useSearchParams();
  const sweep = search.get("sweep");
  if (sweep !== null) {
    // Links to sweeps from earlier releases point here.
    return <Redirect to={sweepUrl(sweep, search.get("scenario") ?? undefined)} replace />;
  }
  if (error) {
    return <ErrorMessage problem={error} retry={refetch} />;
  }
  const scenarios = data?.scenarios ?? [];
  return (
    <div className={styles.home}>
      <header className={styles.intro}>
        <h1>Rehearse distributed-system failures</h1>
        <p>
          Skew simulates clocks that drift, links that lose packets, quorums and leader elections.
          Each <Term name="sandbox" /> is a simulated cluster in <Term name="virtual time" />. The
          same scenario and <Term name="seed" /> reproduce the same run.{" "}
          <Link href="/scenarios">
            Browse all {data ? plural(scenarios.length, "scenario") : "scenarios"}
          </Link>
        </p>
        <Tour />
      </header>
      <NextLesson />
      <div className={styles.jobs} aria-busy={!data}>
        <ValidateAlerts />
        <TrainOnCall scenarios={scenarios} />
        <ReplayIncident scenarios={scenarios} />
        <ControlOverHttp />
      </div>
      <aside>
        <RunningSandboxes />
      </aside>
    </div>
  );
}
