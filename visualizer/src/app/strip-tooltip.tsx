import { type Seconds, stopwatch } from "../base/time";
import type { TimeScale } from "../base/time-scale";
import { type Mark, marksAt } from "../state/marks";
import type { Timeline } from "../state/timeline";
import { GlyphIcon } from "../widgets/glyph";
import styles from "./context-strip.module.css";

const MAX_MARKS = 5;
const WIDTH = 320;

const HIT_PIXELS = 6;

/** Lists the events at the pointer. */
export function StripTooltip(props: { timeline: Timeline; scale: TimeScale; at: Seconds }) {
  const { timeline, scale, at } = props;
  const { started, ongoing } = marksAt(timeline.marks, at, scale.at(HIT_PIXELS) - scale.at(0));
  const left = Math.min(Math.max(scale.x(at) - WIDTH / 2, 0), Math.max(scale.width - WIDTH, 0));
  return (
    <div className={styles.note} style={{ left, width: Math.min(WIDTH, scale.width) }}>
      <p>
        <b>{stopwatch(at, 0)}</b> <span className="dim">{logVolumeText(timeline.run, at)}</span>
      </p>
      <Marks marks={started} />
      {ongoing.length > 0 && <p className="dim">Ongoing</p>}
      <Marks marks={ongoing} />
      <p className="dim">Click or drag to select a time.</p>
    </div>
  );
}

function Marks(props: { marks: readonly Mark[] }) {
  const { marks } = props;
  return (
    <ul>
      {marks.slice(0, MAX_MARKS).map((mark, i) => (
        <li key={i}>
          <GlyphIcon kind={mark.kind} severity={mark.severity} />
          <span>{mark.text}</span>
        </li>
      ))}
      {marks.length > MAX_MARKS && <li className="dim">and {marks.length - MAX_MARKS} more</li>}
    </ul>
  );
}

/** Describes the log volume around a time. */
function logVolumeText({ binSeconds, lines }: Timeline["run"], at: Seconds): string {
  const bin = Math.floor(at / binSeconds);
  const count = (levels: readonly (keyof typeof lines)[]) =>
    levels.reduce((all, level) => all + (lines[level][bin] ?? 0), 0);
  const all = count(["debug", "info", "warn", "error"]);
  const bad = count(["warn", "error"]);
  const span = binSeconds === 1 ? "this second" : `in ${binSeconds} seconds`;
  return all === 0
    ? "no log lines"
    : `${all} ${all === 1 ? "line" : "lines"} logged ${span}${bad === 0 ? "" : `, ${bad} at warn level or above`}`;
}
