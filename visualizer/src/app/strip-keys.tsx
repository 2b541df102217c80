import { plural } from "../base/plural";
import type { Seconds } from "../base/time";
import { stepOf, type TimeScale } from "../base/time-scale";
import { type Mark, neighbour } from "../state/marks";
import { useKeys } from "../state/keys";

/** A step is seen on the strip: so many make the whole of it. */
const STEPS = 600;

/** Moves through time by keys, on every view. */
export function StripKeys(props: {
  marks: readonly Mark[];
  shown: Seconds;
  now: Seconds;
  go: (at: Seconds) => void;
  scale: TimeScale;
}) {
  const { marks, shown, now, go } = props;
  const step = stepOf(props.scale.span, STEPS);
  const unit = plural(step, "second");
  const by = (seconds: Seconds) => () => {
    go(Math.max(Math.round(shown / step) * step + seconds, 0));
  };
  const toMark = (isForward: boolean) => () => {
    go(neighbour(marks, shown, isForward)?.at ?? (isForward ? now : 0));
  };
  useKeys("Time", [
    { key: "ArrowLeft", does: `Back ${unit}`, run: by(-step) },
    { key: "ArrowRight", does: `Forward ${unit}`, run: by(step) },
    { key: "[", does: "Previous event", run: toMark(false) },
    { key: "]", does: "Next event", run: toMark(true) },
    {
      key: "Escape",
      does: "Back to live",
      run: () => {
        go(now);
      },
    },
  ]);
  return null;
}
