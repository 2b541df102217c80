import { Tabs } from "@mantine/core";
import { useEffect, useRef, useState } from "react";
import { useClock, useSandbox } from "../../state/sandbox";
import { Panel } from "../../widgets/panel";
import styles from "./drill.module.css";
import { Handbook } from "./handbook";
import { Medals } from "./medals";
import { Pager } from "./pager";
import { Runbooks, useChosenRunbook, useRunbooks } from "./runbooks";
import { Sayings } from "./sayings";
import { shellOf } from "./shell";
import { Trainer } from "./trainer";

/** What somebody on call has in hand; trainers see beside it what is hidden. */
export default function DrillView() {
  const isOver = useClock().state === "over";
  return <Drill key={isOver ? "after" : "during"} isOver={isOver} />;
}

function Drill(props: { isOver: boolean }) {
  const { id, details, isTrainer } = useSandbox();
  const [tab, setTab] = useState<string | null>(
    isTrainer ? "trainer" : props.isOver ? "medals" : "runbook",
  );
  const [page, setPage] = useState("");
  const { data } = useRunbooks();
  const [, chooseRunbook] = useChosenRunbook();
  const read = (name: string) => {
    setPage(name);
    setTab("handbook");
  };
  const help = (alert: string) => {
    const runbook = data?.runbooks.find((each) => each.alerts.includes(alert));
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
  return (
    <div className={styles.drill}>
      <Pager help={help} />
      <Sayings />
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
        <Tabs.Panel value="runbook">
          <Runbooks read={read} type={type} />
        </Tabs.Panel>
        <Tabs.Panel value="handbook">
          <Handbook page={page} read={setPage} type={type} />
        </Tabs.Panel>
      </Tabs>
    </div>
  );
}

/** Where the shell is drawn while this view is open. */
function Screen() {
  const { id, details } = useSandbox();
  const box = useRef<HTMLDivElement>(null);
  useEffect(() => {
    const window = box.current;
    if (!window) {
      return undefined;
    }
    const shell = shellOf(id, details);
    window.append(shell.element);
    const size = new ResizeObserver(shell.adapt);
    size.observe(window);
    const theme = new MutationObserver(shell.adapt);
    theme.observe(document.documentElement, { attributeFilter: ["data-mantine-color-scheme"] });
    return () => {
      size.disconnect();
      theme.disconnect();
      shell.element.remove();
    };
  }, [id, details]);
  return <div ref={box} className={styles.screen} />;
}
