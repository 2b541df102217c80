import { duration, type Seconds, stopwatch } from "../base/time";
import { useWindowLength } from "../state/selected-time";
import { useClock } from "../state/sandbox";
import styles from "./context-strip.module.css";

/** Shows the selected time and a button to return to live. */
export function StripSide(props: { shown: Seconds; isLive: boolean; goToNow: () => void }) {
  const { shown, isLive, goToNow } = props;
  const [length] = useWindowLength();
  const isOver = useClock().state === "over";
  return (
    <div className={styles.side}>
      {isLive ? (
        <>
          <b>{isOver ? "Ended" : "Live"}</b>
          <span className="dim">last {duration(length)}</span>
        </>
      ) : (
        <>
          <b>{stopwatch(shown)}</b>
          <button
            type="button"
            title="Shortcut: Esc. Commands always apply at the current time, not the selected time."
            onClick={goToNow}
          >
            {isOver ? "Go to end" : "Back to live"}
          </button>
        </>
      )}
    </div>
  );
}
