import { useDashboard } from "../../state/questions";
import { FiguresPanel } from "../../widgets/figures-panel";
import { Findings } from "../../widgets/findings";
import { MonitoringNotes } from "../../widgets/monitoring-notes";
import { Trouble } from "../../widgets/trouble";
import { ClockPanels } from "./clock-panels";
import { MessagePanels } from "./message-panels";
import { OrderPanels } from "./order-panels";
import { PILLARS } from "./words";
import { RetryPanels } from "./retry-panels";
import styles from "./time.module.css";
import { TimeoutPanels } from "./timeout-panels";
import { withUnheard } from "./vector-clocks";

/** Whether clocks, messages, order and timeouts can be relied on. */
export default function TimeView() {
  const asked = [
    useDashboard("pillars"),
    useDashboard("clock-skew"),
    useDashboard("message-flow"),
    useDashboard("timeouts"),
    useDashboard("retry-storm"),
    useDashboard("logical-clocks"),
  ] as const;
  const [pillars, clocks, messages, timeouts, retries, order] = asked.map((each) => each.data);
  if (!pillars || !clocks || !messages || !timeouts || !retries || !order) {
    const failed = asked.find((each) => each.error);
    return failed?.error && <Trouble problem={failed.error} retry={failed.refetch} />;
  }
  const topics = [
    { title: "Clocks", panels: clocks.panels },
    { title: "Messages", panels: messages.panels },
    { title: "Timeouts", panels: timeouts.panels },
    { title: "Retries", panels: retries.panels },
    { title: "Ordering", panels: order.panels.map(withUnheard) },
  ];
  return (
    <div className={styles.time}>
      <h1 className="sr-only">Time health</h1>
      <MonitoringNotes of={{ notes: asked.flatMap(({ data }) => data?.warning ?? []) }} />
      <Findings topics={topics} calm="All timing metrics are within their thresholds." />
      <div className={styles.pillars}>
        {pillars.panels.map((panel, i) => (
          <FiguresPanel key={panel.title} panel={panel} words={PILLARS[i]} />
        ))}
      </div>
      <div className={styles.details}>
        <ClockPanels dashboard={clocks} />
        <MessagePanels dashboard={messages} />
        <TimeoutPanels dashboard={timeouts} />
        <RetryPanels dashboard={retries} />
        <OrderPanels dashboard={order} />
      </div>
    </div>
  );
}
