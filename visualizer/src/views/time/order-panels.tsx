import { UnstyledButton } from "@mantine/core";
import { useState } from "react";
import { useSeries } from "../../state/questions";
import type { Dashboard, DashboardPanel } from "../../widgets/dashboard";
import { FigureTable } from "../../widgets/figure-table";
import { MeasuredPanel } from "../../widgets/measured-panel";
import { WORDS } from "./words";
import styles from "./time.module.css";
import { clocks, VECTOR_CLOCKS } from "./vector-clocks";

/** What nodes know of each other's events, and whether effects came before their causes. */
export function OrderPanels(props: { dashboard: Dashboard }) {
  const [gaps, nodes] = props.dashboard.panels;
  const [hasCounters, setCounters] = useState(false);
  return (
    <>
      {gaps && (
        <MeasuredPanel
          panel={gaps}
          title={hasCounters ? "Vector Clocks" : gaps.title}
          words={WORDS.gaps}
          flush
          className={styles.seven}
        >
          {hasCounters ? <Counters panel={gaps} /> : <FigureTable panel={gaps} of="node" />}
          {gaps.rows.length > 0 && (
            <UnstyledButton
              className={styles.remark}
              onClick={() => {
                setCounters(!hasCounters);
              }}
            >
              {hasCounters ? "Show gaps" : "Show vector clocks"}
            </UnstyledButton>
          )}
        </MeasuredPanel>
      )}
      {nodes && (
        <MeasuredPanel panel={nodes} words={WORDS.logicalClocks} flush className={styles.five}>
          <FigureTable panel={nodes} of="node" />
        </MeasuredPanel>
      )}
    </>
  );
}

function Counters(props: { panel: DashboardPanel }) {
  const { data } = useSeries(VECTOR_CLOCKS, 4, 60);
  return <FigureTable panel={clocks(data?.series ?? [], props.panel)} of="node" />;
}
