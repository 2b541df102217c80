import type { Seconds } from "../../base/time";
import type { TimeScale } from "../../base/time-scale";
import {
  type Alerts,
  type Fault,
  listed,
  type Mark,
  marksOf,
  plain,
  type Run,
  severityOfAlert,
} from "../../state/marks";
import { silenceOf } from "../../state/silences";

/** What a stretch looks like. */
export type Look = "fault" | "pending" | "warn" | "alert" | "page" | "leader" | "down" | "moment";

/** From an instant to another, or to null while it lasts. */
export interface Stretch {
  readonly from: Seconds;
  readonly to: Seconds | null;
  readonly look: Look;
}

/** Something that one reads of, and when it was so. */
export interface Item {
  readonly text: string;
  /** For whoever wants to know more. */
  readonly detail: string;
  readonly stretches: readonly Stretch[];
}

export interface Lane {
  readonly title: string;
  readonly items: readonly Item[];
}

/** A run as lanes; those in which nothing happened are left out. */
export function lanesOf(run: Run, alerts: Alerts, faults: readonly Fault[]): readonly Lane[] {
  return [
    { title: "Faults", items: faults.map(faultItem) },
    { title: "Alerts", items: alertItems(alerts.alerts, alerts) },
    { title: "Operators", items: peopleItems(marksOf(run, alerts, [])) },
    { title: "Leaders", items: leaderItems(run.phases) },
    { title: "Nodes", items: machineItems(run.phases) },
  ].filter((lane) => lane.items.length > 0);
}

function faultItem({ command, nodes, from, to }: Fault): Item {
  return {
    text: `${plain(command).replace(/ --.*/, "")}${nodes.length > 0 ? `: ${listed(nodes)}` : ""}`,
    detail: command,
    stretches: [{ from, to, look: "fault" }],
  };
}

/**
 * Each alert once, however many things it is about, with all times at which it was pending or fired.
 *
 * @param now which silences there are, for alerts that are still on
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
        stretches: episodes
          .flatMap((each): Stretch[] => [
            {
              from: each.activeAt ?? each.firedAt ?? 0,
              to: each.firedAt ?? each.resolvedAt,
              look: "pending",
            },
            ...(each.firedAt === null
              ? []
              : [{ from: each.firedAt, to: each.resolvedAt, look: severityOfAlert(each) as Look }]),
          ])
          // What fired is drawn over what waited to.
          .sort((a, b) => Number(b.look === "pending") - Number(a.look === "pending")),
      };
    })
    .sort((a, b) => beginningOf(a) - beginningOf(b));
}

/** Whether nobody hears any of those that are on. */
function isSilenced(
  alerts: Alerts["alerts"],
  now: Pick<Alerts, "silences" | "virtualSeconds">,
): boolean {
  const on = alerts.filter(({ state }) => state !== "inactive");
  return (
    on.length > 0 && on.every(({ labels }) => silenceOf(labels, now.silences, now.virtualSeconds))
  );
}

function peopleItems(marks: readonly Mark[]): readonly Item[] {
  return marks
    .filter(({ kind }) => kind === "act" || kind === "claim")
    .map(({ text, at, until }) => ({
      text,
      detail: text,
      stretches: [{ from: at, to: until, look: "moment" }],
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
      stretches: [{ from, to, look: "leader" }],
    }));
}

/** A machine that only boots is there at once. */
const BRIEF_SECONDS = 0.5;

/** What befalls machines so soon after each other is one thing to read. */
const TOGETHER_SECONDS = 10;

function machineItems(phases: readonly Phase[]): readonly Item[] {
  const groups: Phase[][] = [];
  for (const phase of [...phases].sort((a, b) => a.from - b.from)) {
    const { state, from, to } = phase;
    if (state !== "leader" && (to === null || to - from > BRIEF_SECONDS)) {
      const group = groups.findLast(([first]) => first?.state === state);
      if (group && from - (group.at(-1)?.from ?? 0) <= TOGETHER_SECONDS) {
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
      text: `${listed(nodes)} ${state}`,
      detail: `${nodes.join(", ")} ${state}`,
      stretches: group.map(({ from, to }) => ({ from, to, look: "down" })),
    };
  });
}

/** When somebody who looks at it wants to be there: when it fired, or else when it began. */
export function beginningOf({ stretches }: Item): Seconds {
  const fired = stretches.filter(({ look }) => look !== "pending");
  return Math.min(...(fired.length > 0 ? fired : stretches).map(({ from }) => from));
}

/** An item where there is room for it. */
export interface Placed {
  readonly item: Item;
  readonly row: number;
  /** Of its text; what is crowded has none. */
  readonly left: number | undefined;
  readonly bars: readonly { readonly x: number; readonly width: number; readonly look: Look }[];
}

const LETTER = 6.4;
const GAP = 12;

/** Puts items into as few rows as their bars and texts allow; the last row takes what is too much. */
export function place(
  items: readonly Item[],
  scale: TimeScale,
  now: Seconds,
  mostRows: number,
): readonly Placed[] {
  const rows: { bars: number; text: number }[] = [];
  return items.map((item) => {
    const bars = item.stretches.map(({ from, to, look }) => {
      const x = scale.x(from);
      return { x, width: Math.max(scale.x(Math.min(to ?? now, now)) - x, 2), look };
    });
    const first = Math.min(...bars.map(({ x }) => x));
    const last = Math.max(...bars.map(({ x, width }) => x + width));
    const length = item.text.length * LETTER;
    const left = Math.max(Math.min(first, scale.width - length), 0);
    const free = rows.findIndex(({ bars: end, text }) => end <= first + 1 && text + GAP <= left);
    const row = free >= 0 ? free : Math.min(rows.length, mostRows - 1);
    const isCrowded = free < 0 && rows.length >= mostRows;
    const old = rows[row] ?? { bars: 0, text: 0 };
    rows[row] = {
      bars: Math.max(old.bars, last),
      text: isCrowded ? old.text : left + length,
    };
    return { item, row, left: isCrowded ? undefined : left, bars };
  });
}
