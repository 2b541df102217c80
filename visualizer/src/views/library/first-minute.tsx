import { Tabs } from "@mantine/core";
import type { ReactNode } from "react";
import { Link } from "wouter";
import { NEW_SWEEP, sweepAddress } from "../../state/sweep";
import { Panel } from "../../widgets/panel";
import { FIRST } from "./kinds";
import styles from "./library.module.css";
import { Begin, Place } from "./places";

/** For each kind of visitor: what there is to see, what can be broken, and where to look. */
export function FirstMinute() {
  return (
    <Panel title="Your first minute" flush>
      <Tabs defaultValue="Trainer" classNames={{ tab: styles.tab ?? "" }}>
        <Tabs.List grow aria-label="Who you are">
          {Object.keys(VISITORS).map((visitor) => (
            <Tabs.Tab key={visitor} value={visitor}>
              {visitor}
            </Tabs.Tab>
          ))}
        </Tabs.List>
        {Object.entries(VISITORS).map(([visitor, { see, change, look }]) => (
          <Tabs.Panel key={visitor} value={visitor}>
            <dl className={styles.answers}>
              <dt>What is this?</dt>
              <dd>{see}</dd>
              <dt>What can I do?</dt>
              <dd>{change}</dd>
              <dt>Where do I look?</dt>
              <dd>{look}</dd>
            </dl>
          </Tabs.Panel>
        ))}
      </Tabs>
    </Panel>
  );
}

interface Answers {
  readonly see: ReactNode;
  readonly change: ReactNode;
  readonly look: ReactNode;
}

const VISITORS: Readonly<Record<string, Answers>> = {
  Trainer: {
    see: (
      <>
        A cluster in which several things are wrong. <Begin scenario={FIRST}>Start a drill</Begin>:
        it waits for you.
      </>
    ),
    change: (
      <>
        Break more, and let time pass, in <Place view="drill">Drill</Place>. Your team sees the
        effects, not the cause.
      </>
    ),
    look: (
      <>
        <Place view="drill">Drill</Place> has the link for your team, and says who finds what.
      </>
    ),
  },
  "On call": {
    see: (
      <>
        What monitoring, logs and machines tell. What is wrong, nobody says:{" "}
        <Begin scenario={FIRST} alone>
          practise alone
        </Begin>
        , or open your trainer&rsquo;s link.
      </>
    ),
    change: (
      <>
        Mend it: the terminal in <Place view="drill">Drill</Place> takes what you type at work.{" "}
        <code>help</code> lists it.
      </>
    ),
    look: (
      <>
        <Place view="alerts">Alerts</Place> for who was paged, <Place view="cluster">Cluster</Place>{" "}
        for who leads, and the <a href="/operations">handbook</a> for what to do.
      </>
    ),
  },
  Alerts: {
    see: <>Prometheus rules over metrics with the names that real exporters use.</>,
    change: (
      <>
        Choose <a href="#own-rules">your own rules</a>, and start the fault that they are for.
      </>
    ),
    look: (
      <>
        <Place view="alerts">Alerts</Place> shows when each rule fired, and why some cannot.{" "}
        <Link href="/rules">Rules</Link> says what yours find and miss, and what is better.
      </>
    ),
  },
  Incidents: {
    see: (
      <>
        What happened to others, again:{" "}
        <Begin scenario="incidents/github-2018">GitHub in 2018</Begin>, for one.
      </>
    ),
    change: (
      <>
        One decision: <b>What if</b> in <Place view="timeline">Timeline</Place> leaves out an act or
        adds one, and compares both futures.
      </>
    ),
    look: (
      <>
        Write your own incident in the <Link href="/editor">Editor</Link>;{" "}
        <code>./skew import</code> compares it with what you recorded.
      </>
    ),
  },
  Systems: {
    see: <>Real actors in virtual time. The same seed gives the same history, everywhere.</>,
    change: (
      <>
        Write a scenario in the <Link href="/editor">Editor</Link>, with what it promises under{" "}
        <code>expect</code>.
      </>
    ),
    look: (
      <>
        <Link href={sweepAddress(NEW_SWEEP)}>Seed sweep</Link> find the one that breaks a promise,
        and take you to that instant.
      </>
    ),
  },
};
