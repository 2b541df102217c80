import type { Machine } from "../../state/cluster-map";

/** The outlines that a system can choose for its nodes, as SVG paths in a 12 by 12 box. */
export const SHAPES: Readonly<Record<Machine["shape"], string>> = {
  circle: "M6 1.5a4.5 4.5 0 1 0 .01 0z",
  triangle: "M6 1 10.5 9h-9z",
  square: "M2 2h8v8H2z",
  diamond: "M6 1l5 5-5 5-5-5z",
  hexagon: "M6 1 10.3 3.5v5L6 11 1.7 8.5v-5z",
  cylinder: "M2 4a4 3 0 0 1 8 0v4a4 3 0 0 1-8 0z",
};
