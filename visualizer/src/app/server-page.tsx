import { Suspense } from "react";
import { Link, Redirect } from "wouter";
import { useIdentity } from "../state/me";
import { Empty } from "../widgets/empty";
import { TokenForm } from "../widgets/token-form";
import { Boundary } from "./boundary";
import { Frame } from "./frame";
import { type Job, jobsFor, mayOpen, type Page, PAGES } from "./pages";
import header from "./sandbox-page.module.css";
import styles from "./server-page.module.css";

/** A page that needs no sandbox, if the user is signed in and their role allows it. */
export function ServerPage({ page }: { page: Page }) {
  const { me, refusal } = useIdentity().data ?? {};
  if (!me) {
    return (
      <Frame>
        <Empty title="Sign in to Skew">
          <p>Enter your personal token or the server token. An admin can create a token for you.</p>
          <TokenForm scope="server" />
          {refusal && <p role="alert">{refusal}</p>}
        </Empty>
      </Frame>
    );
  }
  if (!mayOpen(me, page)) {
    return <Redirect to={PAGES.find((each) => mayOpen(me, each))?.path ?? "/"} replace />;
  }
  const jobs = jobsFor(me);
  const job = jobs.find(({ pages }) => pages.includes(page));
  return (
    <Frame
      navigation={<JobLinks jobs={jobs} current={job} />}
      strip={job && job.pages.length > 1 && <PageLinks job={job} current={page} />}
    >
      <Boundary>
        <Suspense>
          <page.component />
        </Suspense>
      </Boundary>
    </Frame>
  );
}

function JobLinks(props: { jobs: readonly Job[]; current: Job | undefined }) {
  return (
    <nav aria-label="Main" className={`${header.navigation} ${styles.jobs}`}>
      {props.jobs.map((job) => (
        <Link
          key={job.title}
          href={job.pages[0]?.path ?? "/"}
          aria-current={job === props.current ? "true" : undefined}
        >
          {job.title}
        </Link>
      ))}
    </nav>
  );
}

function PageLinks(props: { job: Job; current: Page }) {
  return (
    <nav aria-label="Pages" className={styles.pages}>
      {props.job.pages.map((page) => (
        <Link
          key={page.path}
          href={page.path}
          aria-current={page === props.current ? "page" : undefined}
        >
          {page.title}
        </Link>
      ))}
    </nav>
  );
}
