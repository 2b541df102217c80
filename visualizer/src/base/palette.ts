/** The color-blind-safe palette of Okabe and Ito, without yellow. */
export const SERIES = [
  "#0072b2",
  "#e69f00",
  "#009e73",
  "#cc79a7",
  "#56b4e9",
  "#d55e00",
  "#8c8c8c",
] as const;

export function seriesColor(index: number): string {
  return SERIES[index % SERIES.length] ?? SERIES[0];
}

/** Reads the current values of CSS variables, for canvases. */
export function readColors<Name extends string>(element: Element, names: readonly Name[]) {
  const style = getComputedStyle(element);
  return Object.fromEntries(
    names.map((name) => [name, style.getPropertyValue(`--${name}`).trim()]),
  ) as Record<Name, string>;
}

/** From low to high, ordered by lightness. */
const HEAT = {
  light: ["#eef0f4", "#fbd38a", "#e8833a", "#a81e4b", "#4b0f2e"],
  dark: ["#232935", "#5b2a4e", "#b8404d", "#f0883e", "#ffe08a"],
} as const;

/** The heatmap color for a fraction from 0 to 1. */
export function heatColor(fraction: number, scheme: "light" | "dark"): string {
  const stops = HEAT[scheme];
  const position = Math.min(Math.max(fraction, 0), 1) * (stops.length - 1);
  const below = Math.min(Math.floor(position), stops.length - 2);
  const [from = "", to = ""] = [stops[below], stops[below + 1]];
  const channels = [1, 3, 5].map((i) => {
    const a = Number.parseInt(from.slice(i, i + 2), 16);
    const b = Number.parseInt(to.slice(i, i + 2), 16);
    return Math.round(a + (b - a) * (position - below));
  });
  return `rgb(${channels.join(" ")})`;
}
