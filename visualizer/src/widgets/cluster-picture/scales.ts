import type { Machine } from "../../state/cluster-map";
import type { Size } from "./geometry";
import type { Facts, Line } from "./labels";

/** How large the picture draws its servers, and how much it says about each. */
export interface Scale {
  readonly radius: number;
  /** A step of the type scale in `page.css`. */
  readonly text: keyof typeof TEXT_PIXELS;
  /** Whether labels also name the zone, and spell out "term" and "clock". */
  readonly isRoomy: boolean;
  /** A system with more servers has no labels, and lists its exceptions instead. */
  readonly maxLabeled: number;
  /** A system with more servers has several in each figure. */
  readonly maxFigures: number;
}

const TEXT_PIXELS = { caption: 11, small: 12, body: 13, lead: 15 };

const SIZES = [
  { radius: 30, text: "lead", isRoomy: true },
  { radius: 25, text: "body", isRoomy: true },
  { radius: 22, text: "small", isRoomy: true },
  { radius: 17, text: "small", isRoomy: false },
  { radius: 13, text: "caption", isRoomy: false },
] as const;

const TINY = { radius: 11, text: "caption", isRoomy: false } as const;

/** The best first. */
export const SCALES: readonly Scale[] = [
  ...[12, 6].flatMap((maxLabeled) =>
    SIZES.map((size) => ({ ...size, maxLabeled, maxFigures: 24 })),
  ),
  ...[24, 16, 10, 6].flatMap((maxFigures) =>
    [...SIZES.slice(-2), TINY].map((size) => ({ ...size, maxLabeled: 0, maxFigures })),
  ),
];

/** Once servers share figures, more than this many add little, and take room from other systems. */
const MAX_SHARED_FIGURES = 16;

export function figureLimitOf(servers: number, { maxFigures }: Scale): number {
  return servers <= maxFigures ? maxFigures : Math.min(maxFigures, MAX_SHARED_FIGURES);
}

/** The radius of a figure without a label, and of a client. */
export const smallRadiusOf = (scale: Scale) => Math.min(scale.radius, 17);

export const lineHeightOf = (scale: Scale) => Math.round(1.25 * TEXT_PIXELS[scale.text]);

/** Generous averages for the bundled typefaces, in ems. */
const CHARACTER_WIDTH = { text: 0.56, name: 0.62, value: 0.6 };
const CLOCK_SYMBOL_WIDTH = 1.7;

/** In ems: enough for "was the primary", "clock 30s behind" and "2 singletons duplicated". */
const LABEL_WIDTH = { tight: 8.4, roomy: 10.8, member: 13 };

/** A value is the user's text, of any length. Its tooltip has the rest. */
const VALUE_ROWS = 2;

/** An estimate of the width of a line on one row. */
export function widthOf({ kind, text }: Line, scale: Scale): number {
  const each = CHARACTER_WIDTH[kind === "name" || kind === "value" ? kind : "text"];
  const word = scale.isRoomy ? "clock ".length * each : 0;
  const ems = text.length * each + (kind === "clock" ? CLOCK_SYMBOL_WIDTH + word : 0);
  return ems * TEXT_PIXELS[scale.text];
}

export function rowsOf(lines: readonly Line[], width: number, scale: Scale): number {
  return lines.reduce((sum, line) => {
    const rows = Math.ceil(widthOf(line, scale) / width - 0.01);
    return sum + (line.kind === "value" ? Math.min(rows, VALUE_ROWS) : rows);
  }, 0);
}

/**
 * The room for each label of a system. It has spare rows for what a fault adds, such as a wrong
 * clock, so that the ring keeps its size.
 */
export function labelSizeOf(
  servers: readonly Machine[],
  facts: Facts,
  scale: Scale,
  hasZone: boolean,
): Size {
  const hasMembers = servers.some(({ member }) => member);
  const ems = hasMembers ? LABEL_WIDTH.member : LABEL_WIDTH[scale.isRoomy ? "roomy" : "tight"];
  const names = servers.flatMap(({ name, region }): Line[] => [
    { kind: "name", text: name },
    { kind: "zone", text: hasZone ? region : "" },
  ]);
  const width = Math.max(ems * TEXT_PIXELS[scale.text], ...names.map((n) => widthOf(n, scale)));
  const labels = servers.map(({ name }) => facts.get(name) ?? []);
  const hasValue = labels.flat().some(({ kind }) => kind === "value");
  const usual = 2 + Number(hasMembers) + (hasValue ? VALUE_ROWS : 0);
  const rows = Math.max(usual, ...labels.map((lines) => rowsOf(lines, width, scale)));
  return { width, height: (1 + Number(hasZone) + rows) * lineHeightOf(scale) };
}
