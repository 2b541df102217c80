import type { Seconds } from "../../base/time";
import type { TimeScale } from "../../base/time-scale";
import {
  type Alerts,
  type Fault,
  listNames,
  type Mark,
  marksOf,
  type Run,
  severityOfAlert,
} from "../../state/marks";
import { silenceOf } from "../../state/silences";

export type SegmentStyle =
  "fault" | "pending" | "warn" | "alert" | "page" | "leader" | "down" | "moment";

/** A period; `to` is null while it is ongoing. */
export interface Segment {
  readonly from: Seconds;
  readonly to: Seconds | null;
  readonly style: SegmentStyle;
}

/** A labeled entry of a lane. */
export interface Item {
  readonly text: string;
  readonly detail: string;
  readonly segments: readonly Segment[];
}

export interface Lane {
  readonly title: string;
  readonly items: readonly Item[];
}

/** The non-empty lanes of a run. */
export function lanesOf(run: Run, alerts: Alerts, faults: readonly Fault[]): readonly Lane[] {
  return [
    { title: "Faults", items: faults.filter(({ routine }) => !routine).map(faultItem) },
    { title: "Alerts", items: alertItems(alerts.alerts, alerts) },
    { title: "Operators", items: operatorItems(marksOf(run, alerts, faults)) },
    { title: "Leaders", items: leaderItems(run.phases) },
    { title: "Nodes", items: machineItems(run.phases) },
  ].filter((lane) => lane.items.length > 0);
}

function faultItem({ text, from, to }: Fault): Item {
  return { text, detail: text, segments: [{ from, to, style: "fault" }] };
}

/**
 * One item per alert name, with all its pending and firing periods.
 *
 * @param now the current silences, for active alerts
 */
export function alertItems(
  alerts: Alerts["alerts"],
  now?: Pick<Alerts, "silences" | "virtualSeconds">,
): readonly Item[] {
  const names = [...new Set(alerts.map((alert) => alert.alertname))];
  return names
    .map((name) => {
      const episodes = alerts.filter((alert) => alert.alertname === name);
      const summaries = new Set(episodes.map((each) => each.annotations["summary"] ?? name));
      return {
        text: now && isSilenced(episodes, now) ? `${name} (silenced)` : name,
        detail: [...summaries].join("\n"),
        segments: episodes
          .flatMap((each): Segment[] => [
            {
              from: each.activeAt ?? each.firedAt ?? 0,
              to: each.firedAt ?? each.resolvedAt,
              style: "pending",
            },
            ...(each.firedAt === null
              ? []
              : [
                  {
                    from: each.firedAt,
                    to: each.resolvedAt,
                    style: severityOfAlert(each) as SegmentStyle,
                  },
                ]),
          ])
          // Firing periods are drawn over pending ones.
          .sort((a, b) => Number(b.style === "pending") - Number(a.style === "pending")),
      };
    })
    .sort((a, b) => startOf(a) - startOf(b));
}

/** Whether all active alerts are silenced. */
function isSilenced(
  alerts: Alerts["alerts"],
  now: Pick<Alerts, "silences" | "virtualSeconds">,
): boolean {
  const active = alerts.filter(({ state }) => state !== "inactive");
  return (
    active.length > 0 &&
    active.every(({ labels }) => silenceOf(labels, now.silences, now.virtualSeconds))
  );
}

function operatorItems(marks: readonly Mark[]): readonly Item[] {
  return marks
    .filter(({ kind }) => kind === "act" || kind === "claim")
    .map(({ text, at, until }) => ({
      text,
      detail: text,
      segments: [{ from: at, to: until, style: "moment" }],
    }));
}

type Phase = Run["phases"][number];

function leaderItems(phases: readonly Phase[]): readonly Item[] {
  return phases
    .filter(({ state }) => state === "leader")
    .sort((a, b) => a.from - b.from)
    .map(({ node, from, to }) => ({
      text: node,
      detail: `${node} is leader`,
      segments: [{ from, to, style: "leader" }],
    }));
}

/** Shorter downtime, such as the initial boot, is omitted. */
const BRIEF_SECONDS = 0.5;

/** State changes this close together form one item. */
const GROUP_SECONDS = 10;

function machineItems(phases: readonly Phase[]): readonly Item[] {
  const groups: Phase[][] = [];
  for (const phase of [...phases].sort((a, b) => a.from - b.from)) {
    const { state, from, to } = phase;
    if (state !== "leader" && (to === null || to - from > BRIEF_SECONDS)) {
      const group = groups.findLast(([first]) => first?.state === state);
      if (group && from - (group.at(-1)?.from ?? 0) <= GROUP_SECONDS) {
        group.push(phase);
      } else {
        groups.push([phase]);
      }
    }
  }
  return groups.map((group) => {
    const nodes = [...new Set(group.map(({ node }) => node))];
    const state = group[0]?.state ?? "";
    return {
      text: `${listNames(nodes)} ${state}`,
      detail: `${nodes.join(", ")} ${state}`,
      segments: group.map(({ from, to }) => ({ from, to, style: "down" })),
    };
  });
}

/** The time to jump to: when the item fired, or else when it started. */
export function startOf({ segments }: Item): Seconds {
  const fired = segments.filter(({ style }) => style !== "pending");
  return Math.min(...(fired.length > 0 ? fired : segments).map(({ from }) => from));
}

export interface Placed {
  readonly item: Item;
  readonly row: number;
  /** The position of the label; undefined if it does not fit. */
  readonly left: number | undefined;
  readonly bars: readonly {
    readonly x: number;
    readonly width: number;
    readonly style: SegmentStyle;
  }[];
}

const CHAR_WIDTH = 6.4;
const GAP = 12;

/** Packs items into as few rows as possible; the last row takes the overflow. */
export function place(
  items: readonly Item[],
  scale: TimeScale,
  now: Seconds,
  maxRows: number,
): readonly Placed[] {
  const rows: { bars: number; text: number }[] = [];
  return items.map((item) => {
    const bars = item.segments.map(({ from, to, style }) => {
      const x = scale.x(from);
      return { x, width: Math.max(scale.x(Math.min(to ?? now, now)) - x, 2), style };
    });
    const first = Math.min(...bars.map(({ x }) => x));
    const last = Math.max(...bars.map(({ x, width }) => x + width));
    const length = item.text.length * CHAR_WIDTH;
    const left = Math.max(Math.min(first, scale.width - length), 0);
    const free = rows.findIndex(({ bars: end, text }) => end <= first + 1 && text + GAP <= left);
    const row = free >= 0 ? free : Math.min(rows.length, maxRows - 1);
    const isCrowded = free < 0 && rows.length >= maxRows;
    const old = rows[row] ?? { bars: 0, text: 0 };
    rows[row] = {
      bars: Math.max(old.bars, last),
      text: isCrowded ? old.text : left + length,
    };
    return { item, row, left: isCrowded ? undefined : left, bars };
  });
}
