import type { ReactNode } from "react";
import { Split } from "../../widgets/split";
import styles from "./layout.module.css";

/** What the workspace is used for, which decides the initial sizes of its panes. */
export type Purpose = "watching" | "typing" | "responding" | "respondingNarrow" | "reading";

/** The percentages of the width for the task, and of the height for what is above the terminal. */
const SIZES: Readonly<Record<Purpose, { task: number; system: number }>> = {
  watching: { task: 27, system: 75 },
  typing: { task: 27, system: 50 },
  responding: { task: 35, system: 63 },
  respondingNarrow: { task: 39, system: 63 },
  reading: { task: 46, system: 66 },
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
  const { task, system } = SIZES[purpose];
  return (
    <div className={styles.workspace}>
      <Split label="Width of the tabs" variant={purpose} direction="row" percent={task}>
        <Split label="Height of the tabs" direction="column" percent={62}>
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
