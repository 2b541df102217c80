import { useLocalStorage, useSplitter } from "@mantine/hooks";
import type { ReactNode } from "react";
import styles from "./split.module.css";

const MIN_PERCENT = 15;

/**
 * Two panes that fill their parent, with a border that the mouse or the arrow keys move. The browser
 * remembers its place, and a double click restores it. Without a second pane, the first takes all.
 */
export function Split(props: {
  /** Names the border, such as "Height of the terminal". */
  label: string;
  /** Splits with the same label and variant share their stored size. */
  variant?: string;
  direction: "row" | "column";
  /** The initial size of the first pane. */
  percent: number;
  /** Shrinks the second pane to its content. */
  isFolded?: boolean;
  children: [first: ReactNode, second: ReactNode];
}) {
  const { label, variant = "", direction, isFolded = false } = props;
  const [first, second] = props.children;
  const [percent, setPercent] = useStoredPercent(`${label} ${variant}`.trim(), props.percent);
  const { ref, getHandleProps } = useSplitter<HTMLDivElement>({
    orientation: direction === "row" ? "horizontal" : "vertical",
    panels: [props.percent, 100 - props.percent].map((defaultSize) => ({
      defaultSize,
      min: MIN_PERCENT,
      max: 100 - MIN_PERCENT,
    })),
    sizes: [percent, 100 - percent],
    step: 2,
    onSizeChange: ([size]) => {
      setPercent(Number(size));
    },
  });
  const isMovable = Boolean(second) && !isFolded;
  return (
    <div ref={ref} className={styles.split} data-direction={direction} data-movable={isMovable}>
      <div className={styles.first} style={{ flexBasis: `${percent}%` }}>
        {first}
      </div>
      {isMovable && (
        <div
          {...getHandleProps({ index: 0 })}
          className={styles.border}
          aria-label={label}
          aria-orientation={direction === "row" ? "vertical" : "horizontal"}
        />
      )}
      {second && <div className={styles.second}>{second}</div>}
    </div>
  );
}

function useStoredPercent(name: string, initial: number) {
  const [sizes, setSizes] = useLocalStorage<Partial<Record<string, number>> | null>({
    key: "skew pane sizes",
    defaultValue: null,
    getInitialValueInEffect: false,
  });
  const stored = Number(sizes?.[name]);
  const store = (percent: number) => {
    setSizes({ ...sizes, [name]: percent });
  };
  return [stored > 0 && stored < 100 ? stored : initial, store] as const;
}
