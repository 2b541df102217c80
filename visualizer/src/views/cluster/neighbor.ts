import type { Box } from "./layout";

const DIRECTIONS: Readonly<Record<string, readonly [number, number]>> = {
  ArrowLeft: [-1, 0],
  ArrowRight: [1, 0],
  ArrowUp: [0, -1],
  ArrowDown: [0, 1],
};

/** The nearest node within 45° of an arrow key's direction; the first node if none is selected. */
export function neighbor(
  nodes: ReadonlyMap<string, Box>,
  selected: string | undefined,
  key: string,
): string | undefined {
  const direction = DIRECTIONS[key];
  if (!direction) {
    return undefined;
  }
  const from = selected === undefined ? undefined : nodes.get(selected);
  if (!from) {
    return nodes.keys().next().value;
  }
  let nearest: string | undefined;
  let minDistance = Infinity;
  for (const [name, box] of nodes) {
    const [x, y] = [box.x - from.x, box.y - from.y];
    const ahead = x * direction[0] + y * direction[1];
    const aside = Math.abs(x * direction[1]) + Math.abs(y * direction[0]);
    const distance = ahead + 2 * aside;
    if (ahead > 0 && ahead >= aside && distance < minDistance) {
      nearest = name;
      minDistance = distance;
    }
  }
  return nearest;
}
