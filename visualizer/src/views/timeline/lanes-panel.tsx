import { useElementSize } from "@mantine/hooks";
import { type PointerEvent, useMemo, useRef } from "react";
import { timeScale, runSpan } from "../../base/time-scale";
import { useSelectedTime } from "../../state/selected-time";
import { useClock, useSandbox } from "../../state/sandbox";
import { useSeek, useScrub } from "../../state/scrub";
import type { Timeline } from "../../state/timeline";
import { LaneRows } from "./lane-rows";
import { lanesOf } from "./lanes";
import styles from "./lanes.module.css";

/** Tooltips for the lane titles. */
const NOTES: Readonly<Partial<Record<string, string>>> = {
  Faults: "Injected faults, hidden from trainees.",
  Alerts: "Thin line: pending. Thick line: firing.",
  Leaders: "Nodes that report being leader. An overlap indicates a stale leader or split brain.",
};

/** The whole run as lanes, aligned with the time strip. */
export function LanesPanel(props: { timeline: Timeline }) {
  const { run, alerts, faults } = props.timeline;
  const { endSeconds } = useSandbox();
  const now = useClock().virtualSeconds;
  const [at] = useSelectedTime();
  const seek = useSeek();
  const { ref, width } = useElementSize<HTMLDivElement>();
  const box = useRef<HTMLDivElement>(null);
  const end = runSpan(now, endSeconds)[1];
  const scale = useMemo(() => timeScale([0, end], width), [end, width]);
  const lanes = useMemo(() => lanesOf(run, alerts, faults), [run, alerts, faults]);
  const { dragged, handlers } = useScrub((event: PointerEvent) => {
    const left = box.current?.getBoundingClientRect().left ?? 0;
    return Math.min(Math.max(scale.at(event.clientX - left), 0), now);
  }, seek);
  const shown = Math.min(dragged ?? at ?? now, now);
  return (
    <section className={styles.lanes} aria-label="Run timeline" {...handlers}>
      <div ref={ref} className={styles.measure}>
        <div ref={box} />
      </div>
      {lanes.map(({ title, items }) => (
        <div key={title} className={styles.lane}>
          <LaneRows items={items} scale={scale} now={now} seek={seek} />
          <h2 title={NOTES[title]}>{title}</h2>
        </div>
      ))}
      <div className={styles.playhead} style={{ translate: `${scale.x(shown)}px` }} />
    </section>
  );
}
