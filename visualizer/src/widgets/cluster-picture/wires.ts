import type { Schema } from "../../api/client";
import { type Division, explains } from "./division";
import { type Figure, troubledLinks } from "./figures";
import { faultText } from "./partitions";
import type { FaultyLink, Scene } from "./scene";

type Connection = Schema<"Connection">;

/** The links between the machines of two figures. */
export interface Wire {
  readonly id: string;
  readonly a: Figure;
  readonly b: Figure;
  /** `dead` if a figure at one end is not running; `impaired` for every fault but a complete cut. */
  readonly state: "healthy" | "dead" | "cut" | "impaired";
  /** Its faults in words; empty if it has none. */
  readonly fault: string;
  /** The same without directions and counts, for a label. */
  readonly effects: string;
  /** The end toward which it is faulty, if the other direction works. */
  readonly toward: Figure | undefined;
  /** Whether its only faults are the cuts of a partition, whose border explains them. */
  readonly isPartitioned: boolean;
  /** From `a` to `b`, and back. */
  readonly flows: readonly [Flow, Flow];
}

/** The recent messages in one direction. */
export interface Flow {
  readonly perSecond: number;
  /** The share that does not get through, from 0 to 1. */
  readonly lostRatio: number;
  readonly delaySeconds: number;
}

/** The links of one wire in one direction. */
interface Direction {
  readonly connections: Connection[];
  readonly faults: FaultyLink[];
}

export function wiresOf(scene: Scene, figures: readonly Figure[], division: Division): Wire[] {
  const directions = directionsOf(scene, figures);
  return figures.flatMap((a, i) =>
    figures.slice(i + 1).flatMap((b) => {
      const there = directions.get(keyOf(a, b));
      const back = directions.get(keyOf(b, a));
      return there || back
        ? [wireOf(scene, division, [a, b], there ?? empty(), back ?? empty())]
        : [];
    }),
  );
}

/** The figures with a faulty link between two of their own machines, which no wire can show. */
export function troubledWithin(
  scene: Scene,
  figures: readonly Figure[],
  division: Division,
): Set<Figure> {
  const directions = directionsOf(scene, figures);
  return new Set(
    figures.filter((each) =>
      directions.get(keyOf(each, each))?.faults.some((link) => !explains(division, link)),
    ),
  );
}

/** The figure at which all faulty links meet, if there are several besides those of a partition. */
export function hubOf(wires: readonly Wire[]): Figure | undefined {
  const [first, ...others] = wires.filter(hasOwnFault);
  return first && others.length > 0
    ? [first.a, first.b].find((end) => others.every(({ a, b }) => a === end || b === end))
    : undefined;
}

/** Whether it has a fault that the border of a partition does not explain. */
export const hasOwnFault = ({ fault, isPartitioned }: Wire) => fault !== "" && !isPartitioned;

const empty = (): Direction => ({ connections: [], faults: [] });

const keyOf = (from: Figure, to: Figure) => `${from.id} ${to.id}`;

function directionsOf(scene: Scene, figures: readonly Figure[]): Map<string, Direction> {
  const figureOf = new Map(figures.flatMap((each) => each.names.map((name) => [name, each])));
  const directions = new Map<string, Direction>();
  const directionOf = (link: { from: string; to: string }) => {
    const [from, to] = [figureOf.get(link.from), figureOf.get(link.to)];
    if (!from || !to) {
      return undefined;
    }
    const direction = directions.get(keyOf(from, to)) ?? empty();
    directions.set(keyOf(from, to), direction);
    return direction;
  };
  for (const connection of scene.picture?.connections ?? []) {
    directionOf(connection)?.connections.push(connection);
  }
  for (const link of troubledLinks(scene)) {
    directionOf(link)?.faults.push(link);
  }
  return directions;
}

export function isRunning(figure: Figure): boolean {
  return figure.servers.every(({ status }) => status === "running");
}

function wireOf(
  scene: Scene,
  division: Division,
  [a, b]: [Figure, Figure],
  there: Direction,
  back: Direction,
): Wire {
  const isReport = scene.links === undefined;
  const faults = [...there.faults, ...back.faults];
  const hasFault = faults.length > 0;
  const isCutBothWays = [there, back].every((each) => isCut(each) || !isKnown(each));
  const plainState = isRunning(a) && isRunning(b) ? "healthy" : "dead";
  const isExplained = hasFault && faults.every((link) => explains(division, link));
  const isShared = a.names.length + b.names.length > 2;
  const faultyState = isCutBothWays || (isReport && isExplained) ? "cut" : "impaired";
  const state = hasFault ? faultyState : plainState;
  const seconds = scene.picture?.windowSeconds ?? 0;
  return {
    id: keyOf(a, b),
    a,
    b,
    state,
    fault: isReport && hasFault ? "No contact" : faultsOf(a, b, there, back),
    effects: isReport && hasFault ? "No contact" : [...new Set(faults.map(faultText))].join(", "),
    toward: isReport ? undefined : towardOf(a, b, there, back),
    isPartitioned: isExplained && (state === "cut" || isShared),
    flows: [flowOf(there, a, b, seconds), flowOf(back, b, a, seconds)],
  };
}

const isKnown = ({ connections, faults }: Direction) => connections.length + faults.length > 0;

function isCut({ connections, faults }: Direction): boolean {
  const cuts = new Set(faults.filter(({ cut }) => cut).map(({ from, to }) => `${from} ${to}`));
  return cuts.size > 0 && connections.every(({ from, to }) => cuts.has(`${from} ${to}`));
}

function towardOf(a: Figure, b: Figure, there: Direction, back: Direction): Figure | undefined {
  const [isThereFaulty, isBackFaulty] = [there, back].map(({ faults }) => faults.length > 0);
  if (isThereFaulty === isBackFaulty || !isKnown(there) || !isKnown(back)) {
    return undefined;
  }
  return isThereFaulty ? b : a;
}

/** Names the direction unless both have the same faults. */
function faultsOf(a: Figure, b: Figure, there: Direction, back: Direction): string {
  const [forth, reverse] = [faultOf(there), faultOf(back)];
  if (forth === reverse || !isKnown(there) || !isKnown(back)) {
    return forth || reverse;
  }
  const only = forth === "" || reverse === "" ? " only" : "";
  const toward = (text: string, { names, id }: Figure) =>
    text === "" ? [] : [`${text}${only} toward ${names.length > 1 ? "the group" : id}`];
  return [...toward(forth, b), ...toward(reverse, a)].join("; ");
}

function faultOf({ connections, faults }: Direction): string {
  const text = [...new Set(faults.map(faultText))].join(", ");
  return faults.length > 0 && faults.length < connections.length
    ? `${text} on ${faults.length} of ${connections.length} links`
    : text;
}

/** The counts reach back a few seconds, so the present state of the link overrules them. */
function flowOf(direction: Direction, from: Figure, to: Figure, seconds: number): Flow {
  const total = (count: (connection: Connection) => number | undefined) =>
    direction.connections.reduce((sum, each) => sum + (count(each) ?? 0), 0);
  // A datagram counts as a lost packet and as a dropped message.
  const lost = total(({ dropped = 0, lostPackets = 0 }) => Math.max(dropped, lostPackets));
  const sent = total(({ delivered }) => delivered) + lost;
  const isBlocked = isCut(direction) || !isRunning(to);
  return {
    perSecond: seconds > 0 && isRunning(from) ? sent / seconds : 0,
    lostRatio: isBlocked ? 1 : lost / Math.max(sent, 1),
    delaySeconds: direction.faults.reduce((most, each) => Math.max(most, each.delaySeconds), 0),
  };
}
