import { type Seconds, stopwatch } from "../base/time";
import type { TimeScale } from "../base/time-scale";
import { type Mark, marksAt } from "../state/marks";
import type { Timeline } from "../state/timeline";
import { GlyphIcon } from "../widgets/glyph";
import styles from "./context-strip.module.css";

const MOST = 5;
const WIDTH = 320;

/** How near the pointer has to come, in pixels. */
const REACH = 6;

/** What happened where the pointer is. */
export function StripNote(props: { timeline: Timeline; scale: TimeScale; at: Seconds }) {
  const { timeline, scale, at } = props;
  const { began, lasting } = marksAt(timeline.marks, at, scale.at(REACH) - scale.at(0));
  const left = Math.min(Math.max(scale.x(at) - WIDTH / 2, 0), Math.max(scale.width - WIDTH, 0));
  return (
    <div className={styles.note} style={{ left, width: Math.min(WIDTH, scale.width) }}>
      <p>
        <b>{stopwatch(at, 0)}</b> <span className="dim">{logged(timeline.run, at)}</span>
      </p>
      <Marks marks={began} />
      {lasting.length > 0 && <p className="dim">Ongoing</p>}
      <Marks marks={lasting} />
      <p className="dim">Click or drag to select a time.</p>
    </div>
  );
}

function Marks(props: { marks: readonly Mark[] }) {
  const { marks } = props;
  return (
    <ul>
      {marks.slice(0, MOST).map((mark, i) => (
        <li key={i}>
          <GlyphIcon kind={mark.kind} severity={mark.severity} />
          <span>{mark.text}</span>
        </li>
      ))}
      {marks.length > MOST && <li className="dim">and {marks.length - MOST} more</li>}
    </ul>
  );
}

/** How much was logged around an instant. */
function logged({ binSeconds, lines }: Timeline["run"], at: Seconds): string {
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
