import { Link, Redirect, useSearchParams } from "wouter";
import { absoluteUrl } from "../../base/base-path";
import { useSandboxes } from "../../state/sandboxes";
import { sweepUrl } from "../../state/sweep";
import { ExampleRequest } from "./example-request";
import styles from "./home.module.css";
import { Jobs } from "./jobs";
import { RunningSandboxes } from "./running-sandboxes";
import { StartButton } from "./start-button";
import { SystemPicture } from "./system-picture";

/** The short run that the README's first command prints. */
const DEMO = { scenario: "partition-and-skew", speed: 5 };

/** The landing page: a run to watch, the four jobs, and the sandboxes if there are any. */
export default function HomeView() {
  const [search] = useSearchParams();
  const sandboxes = useSandboxes();
  const sweep = search.get("sweep");
  if (sweep !== null) {
    // Links to sweeps from earlier releases point here.
    return <Redirect to={sweepUrl(sweep, search.get("scenario") ?? undefined)} replace />;
  }
  return (
    <div className={styles.home}>
      <header className={styles.hero}>
        <div className={styles.intro}>
          <h1>Rehearse distributed-system failures</h1>
          <p>
            Skew simulates servers, networks and clocks, with their metrics and alerts. Break them,
            and see who is paged and what users lose.
          </p>
          <StartButton start={DEMO} seed={1} isPrimary>
            Watch a partition and a wrong clock
          </StartButton>
          <small className="dim">It takes about a minute, and explains each step.</small>
        </div>
        <SystemPicture />
      </header>
      <Jobs />
      {sandboxes && sandboxes.length > 0 && <RunningSandboxes />}
      <footer className={styles.more}>
        <b>Looking for more?</b>
        <Link href="/scenarios">All scenarios</Link>
        <a href={absoluteUrl("/operations")}>Operations handbook</a>
        <ExampleRequest />
      </footer>
    </div>
  );
}
