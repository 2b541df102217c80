import { Tabs } from "@mantine/core";
import { useMediaQuery } from "@mantine/hooks";
import { type ReactNode, useState } from "react";
import { useLocation } from "wouter";
import { useClock, useSandbox } from "../../state/sandbox";
import { useUrlParameter } from "../../state/url-parameter";
import { LogLines } from "../../widgets/log-lines";
import { Traces } from "../../widgets/traces";
import { ChannelToggle, IncidentChannel } from "./channel";
import { useChartChoice } from "./chart-choice";
import { Charts } from "./charts";
import { Briefing } from "./course";
import { Desk } from "./desk";
import { Diagnosis } from "./diagnosis";
import { useDrillState } from "./drill-state";
import { type Demand, useFolding } from "./folding";
import { Handbook } from "./handbook";
import { AfterJoining } from "./join";
import { Layout, type Purpose } from "./layout";
import styles from "./layout.module.css";
import { Medals } from "./medals";
import { Pager } from "./pager";
import { Runbooks, useChosenRunbook, useRunbooks } from "./runbooks";
import { shellOf } from "./shell";
import { SystemMap } from "./system-map";
import { Team } from "./team";
import { Terminal } from "./terminal";
import { Trainer } from "./trainer";
import { Changes, Pods } from "./workloads";

/** What a lesson or a replay adds to the workspace. */
export interface Guide {
  /** The title and content of the first tab, which stays beside every view. */
  readonly title: string;
  readonly content: ReactNode;
  /** Another view, in place of the picture and the charts. */
  readonly view: ReactNode;
  /** Whether the step takes place in the terminal, which is then open and large. */
  readonly isInTerminal?: boolean;
  /** Whether nobody is expected to respond, so that pages show only while the terminal is open. */
  readonly isForWatching?: boolean;
  /** A change returns to the first tab. */
  readonly step?: number;
}

/** The workspace: the task, the terminal, and the picture and charts of the system. */
export default function DrillView({ guide }: { guide?: Guide }) {
  const isOver = useClock().state === "over";
  const [wasOver] = useState(isOver);
  return (
    <AfterJoining>
      <Workspace
        key={isOver && !guide ? "after" : "during"}
        guide={guide}
        isOver={isOver}
        hasJustEnded={isOver && !wasOver}
      />
    </AfterJoining>
  );
}

/** State that returns to its initial value at each step of a guide. */
function useStepState<Value>(step: number | undefined, initial: Value) {
  const [state, setState] = useState({ step, value: initial });
  const set = (value: Value) => {
    setState({ step, value });
  };
  return [state.step === step ? state.value : initial, set] as const;
}

function Score({ isOver }: { isOver: boolean }) {
  return (
    <>
      {!isOver && <p className="dim">Scoring starts with the first fault.</p>}
      <Medals />
    </>
  );
}

/** @param facts.hasReport whether the tabs hold a desk or a debrief, which need width */
function purposeOf(
  guide: Guide | undefined,
  facts: { isIncident: boolean; hasReport: boolean; isWide: boolean },
): Purpose {
  if (guide) {
    return guide.isInTerminal ? "typing" : "watching";
  }
  if (facts.hasReport) {
    return "reading";
  }
  if (!facts.isIncident) {
    return "watching";
  }
  return facts.isWide ? "responding" : "respondingNarrow";
}

/** A step in the terminal opens it, and the diagram of a write needs its room. */
function useTerminalDemand(guide: Guide | undefined): Demand | undefined {
  const [shown] = useUrlParameter("show");
  if (guide?.view && shown === "writes") {
    return { name: `diagram ${guide.step}`, isOpen: false };
  }
  return guide?.isInTerminal ? { name: `step ${guide.step}`, isOpen: true } : undefined;
}

function Workspace(props: { guide: Guide | undefined; isOver: boolean; hasJustEnded: boolean }) {
  const { guide, isOver } = props;
  const { id, details, isTrainer, isDrill, isHosted, isLesson, hasApplication } = useSandbox();
  const course = useDrillState().data?.course;
  const [service, setService] = useUrlParameter("service");
  const [trace, setTrace] = useUrlParameter("trace");
  const startsOnTrace = trace !== undefined && !props.hasJustEnded && !guide;
  const [chosenTab, setTab] = useStepState(guide?.step, startsOnTrace ? "Traces" : null);
  const charts = useChartChoice();
  const [, navigate] = useLocation();
  const [page, setPage] = useState("");
  const { data } = useRunbooks();
  const [, chooseRunbook] = useChosenRunbook();
  const isWide = useMediaQuery("(min-width: 1280px)", true, { getInitialValueInEffect: false });
  const demand = useTerminalDemand(guide);
  const { channel, terminal, isChannelBeside, isChannelInstead } = useFolding(isWide, demand);

  const show = (tab: string) => {
    setTab(tab);
    if (!isWide) {
      channel.setOpen(false);
    }
  };
  const read = (name: string) => {
    setPage(name);
    show("Handbook");
  };
  const openHelp = (alert: string) => {
    const matching = data?.runbooks.filter((each) => each.alerts.includes(alert)) ?? [];
    const runbook = matching.find((each) => each.name === course?.runbook) ?? matching[0];
    if (runbook) {
      chooseRunbook(runbook.name);
      show("Runbook");
    } else {
      read(alert);
    }
  };
  const openTrace = (traceId: string) => {
    setTrace(traceId);
    show("Traces");
  };
  const openChart = (alert: string) => {
    charts.chooseAlert(alert);
    if (guide?.view) {
      navigate(`/sandboxes/${id}/drill${location.search}`);
    }
  };
  const selectService = (name?: string) => {
    setService(name);
    charts.chooseSystem(undefined);
  };
  const type = (line: string) => {
    shellOf(id, details).write(line);
  };
  const run = (line: string) => {
    shellOf(id, details).type(line);
  };

  const isScored = isDrill || (!hasApplication && !guide);
  const showsDiagnosis = isDrill && isWide && !isOver;
  const all: Record<string, ReactNode> = {
    ...(guide && { [guide.title]: guide.content }),
    Desk: isTrainer && isDrill && <Desk service={service} run={run} />,
    Trainer: isTrainer && !isDrill && isScored && <Trainer service={service} />,
    Faults: isTrainer && !isScored && !isLesson && <Trainer service={service} faultsOnly />,
    Score: (isTrainer ? isDrill : isScored && isOver) && <Score isOver={isOver} />,
    Briefing: course && <Briefing drill={course} isOver={isOver} run={run} />,
    Team: isHosted && !isOver && <Team />,
    Logs: hasApplication && <LogLines service={service} openTrace={openTrace} />,
    // A log line of a plain call graph can also link to a trace.
    Traces: (hasApplication || chosenTab === "Traces") && <Traces service={service} />,
    Pods: hasApplication && <Pods service={service} />,
    Changes: hasApplication && <Changes service={service} />,
    Runbook: <Runbooks preferred={course?.runbook} read={read} type={type} run={run} />,
    Handbook: <Handbook page={page} read={setPage} type={type} />,
    Diagnosis: isScored && !showsDiagnosis && <Diagnosis />,
  };
  const tabs = Object.keys(all).filter((name) => Boolean(all[name]));
  const wanted = chosenTab ?? (isOver ? "Score" : null);
  const tab = tabs.find((name) => name === wanted) ?? tabs[0] ?? null;
  const hasReport = isOver ? isScored : isTrainer && isDrill;
  const purpose = purposeOf(guide, { isIncident: isDrill || hasApplication, hasReport, isWide });
  const chartPane = !guide?.view && <Charts service={service} choice={charts} />;
  // In a narrow window, the picture is legible only with the whole width beside the tabs.
  const hasChartsAside = purpose === "respondingNarrow";
  const showsPager =
    !guide || (charts.pages.length > 0 && (terminal.isOpen || !guide.isForWatching));
  return (
    <Layout
      purpose={purpose}
      task={
        <>
          <TaskTabs
            {...{ tabs, tab, setTab, all }}
            kept={guide?.title}
            isHidden={isChannelInstead}
          />
          {isChannelInstead && <IncidentChannel />}
        </>
      }
      belowTask={hasChartsAside ? chartPane : showsDiagnosis && <Diagnosis />}
      pager={
        showsPager && <Pager help={openHelp} chart={openChart} isBrief={guide !== undefined} />
      }
      picture={
        guide?.view ? (
          <div className={styles.view} role="region" aria-label="View" tabIndex={0}>
            {guide.view}
          </div>
        ) : (
          <SystemMap service={service} select={selectService} />
        )
      }
      charts={!hasChartsAside && chartPane}
      terminal={<Terminal {...terminal} tools={isDrill && <ChannelToggle {...channel} />} />}
      isTerminalOpen={terminal.isOpen}
      channel={isChannelBeside && <IncidentChannel />}
    />
  );
}

function TaskTabs(props: {
  tabs: readonly string[];
  tab: string | null;
  setTab: (tab: string | null) => void;
  all: Readonly<Record<string, ReactNode>>;
  /** The tab of a guide. */
  kept: string | undefined;
  isHidden: boolean;
}) {
  const { tabs } = props;
  return (
    <Tabs
      value={props.tab}
      onChange={props.setTab}
      keepMounted={false}
      hidden={props.isHidden}
      className={styles.side ?? ""}
    >
      <Tabs.List className={styles.tabs ?? ""}>
        {tabs.map((name) => (
          <Tabs.Tab key={name} value={name}>
            {name}
          </Tabs.Tab>
        ))}
      </Tabs.List>
      {tabs.map((name) => (
        <Tabs.Panel
          key={name}
          value={name}
          tabIndex={0}
          // A diagnosis or an answer that is half entered survives a look at the logs.
          keepMounted={name === "Diagnosis" || name === props.kept}
          className={styles.tab ?? ""}
          data-tab={name}
        >
          {props.all[name]}
        </Tabs.Panel>
      ))}
    </Tabs>
  );
}
