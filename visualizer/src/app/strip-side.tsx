import { duration, type Seconds, stopwatch } from "../base/time";
import { useWindowLength } from "../state/selected-time";
import { useClock } from "../state/sandbox";
import styles from "./context-strip.module.css";

const LENGTHS: readonly Seconds[] = [300, 900, 3600, 21_600, 86_400];
const STATES = { running: "Live", paused: "Paused", rushing: "Skipping", over: "Ended" } as const;

/** The length of the chart window. History before the run is beyond the strip, so it is chosen here. */
function WindowLength() {
  const [length, setLength] = useWindowLength();
  if (!useClock().historySeconds) {
    return <span className="dim">last {duration(length)}</span>;
  }
  return (
    <select
      aria-label="Length of the chart window"
      value={length}
      onChange={(event) => {
        setLength(Number(event.currentTarget.value));
      }}
    >
      {[...new Set([...LENGTHS, length])]
        .toSorted((a, b) => a - b)
        .map((each) => (
          <option key={each} value={each}>
            last {duration(each)}
          </option>
        ))}
    </select>
  );
}

/** Shows the state of the clock, or else the selected time and a button to return to live. */
export function StripSide(props: { shown: Seconds; isLive: boolean; goToNow: () => void }) {
  const { shown, isLive, goToNow } = props;
  const { state } = useClock();
  return (
    <div className={styles.side}>
      {isLive ? (
        <>
          <b>{STATES[state]}</b>
          <WindowLength />
        </>
      ) : (
        <>
          <b>{stopwatch(shown)}</b>
          <button
            type="button"
            title="Shortcut: Esc. Commands always apply at the current time, not the selected time."
            onClick={goToNow}
          >
            {state === "over" ? "Go to end" : "Back to live"}
          </button>
        </>
      )}
    </div>
  );
}
