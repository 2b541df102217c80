import { Tabs } from "@mantine/core";
import { useEffect, useRef, useState } from "react";
import { useClock, useSandbox } from "../../state/sandbox";
import { Panel } from "../../widgets/panel";
import { Briefing } from "./course";
import styles from "./drill.module.css";
import { Handbook } from "./handbook";
import { Medals } from "./medals";
import { Pager } from "./pager";
import { Runbooks, useChosenRunbook, useRunbooks } from "./runbooks";
import { useDrillState } from "./drill-state";
import { Diagnosis } from "./diagnosis";
import { shellOf } from "./shell";
import { Trainer } from "./trainer";

/** The on-call engineer's tools; trainers also see the injected faults. */
export default function DrillView() {
  const isOver = useClock().state === "over";
  return <Drill key={isOver ? "after" : "during"} isOver={isOver} />;
}

function Drill(props: { isOver: boolean }) {
  const { id, details, isTrainer } = useSandbox();
  const course = useDrillState().data?.course;
  const [chosenTab, setTab] = useState<string | null>(null);
  const during = course ? "briefing" : "runbook";
  const tab = chosenTab ?? (isTrainer ? "trainer" : props.isOver ? "medals" : during);
  const [page, setPage] = useState("");
  const { data } = useRunbooks();
  const [, chooseRunbook] = useChosenRunbook();
  const read = (name: string) => {
    setPage(name);
    setTab("handbook");
  };
  const openHelp = (alert: string) => {
    const matching = data?.runbooks.filter((each) => each.alerts.includes(alert)) ?? [];
    const runbook = matching.find((each) => each.name === course?.runbook) ?? matching[0];
    if (runbook) {
      chooseRunbook(runbook.name);
      setTab("runbook");
    } else {
      read(alert);
    }
  };
  const type = (line: string) => {
    shellOf(id, details).write(line);
  };
  const run = (line: string) => {
    shellOf(id, details).type(line);
  };
  return (
    <div className={`${styles.drill ?? ""} ${props.isOver ? (styles.over ?? "") : ""}`}>
      <Pager help={openHelp} />
      <Diagnosis />
      <Panel
        title="Terminal"
        side={<span className="dim">Simulated shell. Type help to list the commands.</span>}
        className={styles.shell}
        flush
      >
        <Screen />
      </Panel>
      <Tabs
        value={tab}
        onChange={setTab}
        keepMounted={false}
        className={styles.side ?? ""}
        classNames={{ panel: styles.tab ?? "" }}
      >
        <Tabs.List>
          {isTrainer && <Tabs.Tab value="trainer">Trainer</Tabs.Tab>}
          {!isTrainer && props.isOver && <Tabs.Tab value="medals">Score</Tabs.Tab>}
          {course && <Tabs.Tab value="briefing">Briefing</Tabs.Tab>}
          <Tabs.Tab value="runbook">Runbook</Tabs.Tab>
          <Tabs.Tab value="handbook">Handbook</Tabs.Tab>
        </Tabs.List>
        {isTrainer && (
          <Tabs.Panel value="trainer">
            <Trainer />
          </Tabs.Panel>
        )}
        <Tabs.Panel value="medals">
          <Medals />
        </Tabs.Panel>
        <Tabs.Panel value="briefing">
          {course && <Briefing drill={course} isOver={props.isOver} run={run} type={type} />}
        </Tabs.Panel>
        <Tabs.Panel value="runbook">
          <Runbooks preferred={course?.runbook} read={read} type={type} />
        </Tabs.Panel>
        <Tabs.Panel value="handbook">
          <Handbook page={page} read={setPage} type={type} />
        </Tabs.Panel>
      </Tabs>
    </div>
  );
}

/** Hosts the shell's terminal while this view is open. */
function Screen() {
  const { id, details } = useSandbox();
  const box = useRef<HTMLDivElement>(null);
  useEffect(() => {
    const container = box.current;
    if (!container) {
      return undefined;
    }
    const shell = shellOf(id, details);
    container.append(shell.element);
    const size = new ResizeObserver(shell.adapt);
    size.observe(container);
    const theme = new MutationObserver(shell.adapt);
    theme.observe(document.documentElement, { attributeFilter: ["data-mantine-color-scheme"] });
    const stopListening = shell.listen();
    return () => {
      stopListening();
      size.disconnect();
      theme.disconnect();
      shell.element.remove();
    };
  }, [id, details]);
  return <div ref={box} className={styles.screen} />;
}
