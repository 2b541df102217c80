import { type Area, areasOf } from "./areas";
import { type Division, divisionOf } from "./division";
import type { Figure } from "./figures";
import type { Size } from "./geometry";
import { type Facts, factsOf } from "./labels";
import { type Layout, layOut } from "./layout";
import { spread } from "./messages";
import { type Route, routesOf } from "./routes";
import type { Scene } from "./scene";
import { hasOwnFault, hubOf, troubledWithin, type Wire, wiresOf } from "./wires";

/** Everything that the picture of a scene shows, and where. */
export interface Drawing {
  readonly layout: Layout;
  readonly facts: Facts;
  readonly division: Division;
  readonly areas: readonly Area[];
  readonly routes: readonly Route[];
  /** Whether some links are left out. */
  readonly isThinned: boolean;
  /** The figures at which faulty links meet, and those with a fault that no route shows. */
  readonly troubled: ReadonlySet<Figure>;
}

/** More links are too many to follow. */
const MAX_WIRES = 72;

/** A system with at most this many servers keeps its links next to a large one. */
const SMALL_SYSTEM = 7;

export function draw(scene: Scene, room: Size): Drawing {
  const facts = factsOf(scene);
  const division = divisionOf(scene);
  const layout = layOut(scene, facts, division, room);
  const areas = areasOf(layout, division);
  const figures = layout.seats.map(({ figure }) => figure);
  const wires = wiresOf(scene, figures, division);
  // Clients stand in a line, so a link between two of them would run through the others.
  const drawable = wires.filter(({ a, b }) => a.servers.length + b.servers.length > 0);
  const shown = thin(drawable, layout);
  const unseen = wires.filter((wire) => hasOwnFault(wire) && !shown.has(wire));
  const hub = hubOf(wires);
  return {
    layout,
    facts,
    division,
    areas,
    routes: routesOf(
      wires.filter((wire) => shown.has(wire)),
      layout,
      areas,
    ),
    isThinned: shown.size < drawable.length,
    troubled: new Set([
      ...troubledWithin(scene, figures, division),
      ...unseen.flatMap(({ a, b }) => [a, b]),
      ...(hub ? [hub] : []),
    ]),
  };
}

/**
 * The wires to draw: first the faulty ones, then those of small systems, then the
 * busiest. Rates count by their order of magnitude, so that the choice seldom changes.
 */
function thin(wires: readonly Wire[], { frames }: Layout): Set<Wire> {
  const small = frames.filter(({ system }) => system.servers.length <= SMALL_SYSTEM);
  const inSmall = new Set(small.flatMap(({ seats }) => seats.map(({ figure }) => figure)));
  const ranked = wires.map((wire, i) => {
    const [there, back] = wire.flows;
    const traffic = Math.ceil(Math.log10(1 + there.perSecond + back.perSecond));
    const isSmall = inSmall.has(wire.a) && inSmall.has(wire.b);
    return {
      wire,
      rank: 100 * Number(hasOwnFault(wire)) + 10 * Number(isSmall) + traffic + spread(i),
    };
  });
  return new Set(
    ranked
      .sort((a, b) => b.rank - a.rank)
      .slice(0, MAX_WIRES)
      .map(({ wire }) => wire),
  );
}
