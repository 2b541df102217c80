import type { ReactNode } from "react";
import { Split } from "../../widgets/split";
import styles from "./layout.module.css";

/** What the workspace is used for, which decides the initial sizes of its panes. */
export type Purpose = "watching" | "typing" | "responding" | "respondingNarrow" | "reading";

interface Percentages {
  /** Of the width, for the left column. */
  readonly left: number;
  /** Of the left column's height, for the task if something is below it. */
  readonly task: number;
  /** Of the right column's height, for what is above an open terminal. */
  readonly system: number;
}

const SIZES: Readonly<Record<Purpose, Percentages>> = {
  watching: { left: 27, task: 66, system: 75 },
  typing: { left: 27, task: 66, system: 50 },
  responding: { left: 35, task: 66, system: 65 },
  respondingNarrow: { left: 40, task: 53, system: 63 },
  reading: { left: 46, task: 72, system: 66 },
};

/** The task is on the left. The system takes the rest, between the pager and the terminal. */
export function Layout(props: {
  purpose: Purpose;
  task: ReactNode;
  belowTask: ReactNode;
  pager: ReactNode;
  picture: ReactNode;
  charts: ReactNode;
  terminal: ReactNode;
  isTerminalOpen: boolean;
  /** Beside the terminal. */
  channel: ReactNode;
}) {
  const { purpose } = props;
  const { left, task, system } = SIZES[purpose];
  return (
    <div className={styles.workspace}>
      <Split label="Width of the tabs" variant={purpose} direction="row" percent={left}>
        <Split label="Height of the tabs" variant={purpose} direction="column" percent={task}>
          {props.task}
          {props.belowTask}
        </Split>
        <div className={styles.system}>
          {props.pager}
          <Split
            label="Height of the picture"
            variant={purpose}
            direction="column"
            percent={system}
            isFolded={!props.isTerminalOpen}
          >
            <div className={styles.top}>
              <Split label="Width of the picture" direction="row" percent={68}>
                {props.picture}
                {props.charts}
              </Split>
            </div>
            <Split label="Width of the terminal" direction="row" percent={68}>
              {props.terminal}
              {props.channel}
            </Split>
          </Split>
        </div>
      </Split>
    </div>
  );
}
