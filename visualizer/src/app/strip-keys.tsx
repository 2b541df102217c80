import { plural } from "../base/plural";
import type { Seconds } from "../base/time";
import { stepOf, type TimeScale } from "../base/time-scale";
import { type Mark, adjacentMark } from "../state/marks";
import { useKeys } from "../state/keys";

/** The maximum number of key steps across the strip. */
const STEPS = 600;

/** Binds the keys that move the selected time. */
export function StripKeys(props: {
  marks: readonly Mark[];
  shown: Seconds;
  now: Seconds;
  seek: (at: Seconds) => void;
  scale: TimeScale;
}) {
  const { marks, shown, now, seek } = props;
  const step = stepOf(props.scale.span, STEPS);
  const unit = plural(step, "second");
  const by = (seconds: Seconds) => () => {
    seek(Math.max(Math.round(shown / step) * step + seconds, 0));
  };
  const toMark = (isForward: boolean) => () => {
    seek(adjacentMark(marks, shown, isForward)?.at ?? (isForward ? now : 0));
  };
  useKeys("Time", [
    { key: "ArrowLeft", label: `Back ${unit}`, run: by(-step) },
    { key: "ArrowRight", label: `Forward ${unit}`, run: by(step) },
    { key: "[", label: "Previous event", run: toMark(false) },
    { key: "]", label: "Next event", run: toMark(true) },
    {
      key: "Escape",
      label: "Back to live",
      run: () => {
        seek(now);
      },
    },
  ]);
  return null;
}
