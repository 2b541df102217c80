import { type Division, isCutOff } from "./division";
import type { Figure } from "./figures";
import type { Box } from "./geometry";
import { type Facts, type Line, nameOf } from "./labels";
import type { Place } from "./ring";
import { lineHeightOf, rowsOf, type Scale, widthOf } from "./scales";

/** A figure in its place. */
export interface Seat extends Place {
  readonly figure: Figure;
  /** The text of its label. */
  readonly lines: readonly Line[];
  /** The part of the label's room that the text takes, next to the circle. */
  readonly text: Box | undefined;
}

/** What labels can say. */
export interface Subjects {
  readonly facts: Facts;
  readonly division: Division;
  /** Empty if there is only one. */
  readonly zones: readonly string[];
}

/** Where a text is in its room, as fractions of the spare width and height. */
const ALIGNMENT = { above: [0.5, 1], below: [0.5, 0], left: [1, 0.5], right: [0, 0.5] } as const;

export const namesZones = ({ zones }: Subjects, scale: Scale) => scale.isRoomy && zones.length > 0;

export function seatsOf(
  figures: readonly Figure[],
  places: readonly Place[],
  subjects: Subjects,
  scale: Scale,
): Seat[] {
  return figures.flatMap((figure, i) => {
    const place = places[i];
    if (!place) {
      return [];
    }
    const lines = linesOf(figure, place, subjects, scale);
    return { ...place, figure, lines, text: textBoxOf(place, lines, scale) };
  });
}

/** "cut off" appears only in a spare row, because a partition must not make a label larger. */
function linesOf(figure: Figure, { label }: Place, subjects: Subjects, scale: Scale): Line[] {
  const { id, names, zone } = figure;
  const head: Line[] = [
    { kind: "name", text: nameOf(figure) },
    ...(names.length === 1 ? (subjects.facts.get(id) ?? []) : []),
  ];
  const tail: Line[] =
    namesZones(subjects, scale) && zone !== "" ? [{ kind: "zone", text: zone }] : [];
  const full: Line[] = [...head, { kind: "failure", text: "cut off" }, ...tail];
  const fits = !label || rowsOf(full, label.width, scale) * lineHeightOf(scale) <= label.height;
  const isApart = names.every((name) => isCutOff(subjects.division, name));
  return isApart && fits ? full : [...head, ...tail];
}

function textBoxOf({ label }: Place, lines: readonly Line[], scale: Scale): Box | undefined {
  if (!label) {
    return undefined;
  }
  const width = Math.min(Math.max(...lines.map((line) => widthOf(line, scale))), label.width);
  const height = rowsOf(lines, label.width, scale) * lineHeightOf(scale);
  const [across, down] = ALIGNMENT[label.direction];
  return {
    x: label.x + across * (label.width - width),
    y: label.y + down * (label.height - height),
    width,
    height,
  };
}
