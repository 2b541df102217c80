import type { Answer, Order } from "../../api/client";

export type Item = Answer<"/api/maturity">["items"][number];

/** What a team says with each number of points. */
export const MEANINGS = [
  "0: not implemented",
  "1: understood only",
  "2: for one system",
  "3: for critical systems",
  "4: for all systems",
  "5: tested within 3 months",
] as const;

/** All answers with a new one: the server takes them together. */
export function answersWith(
  items: readonly Item[],
  changed: Item,
  points: number,
): Order<"/api/maturity/answers", "put"> {
  const answered = items.filter((item) => item.source === "answered");
  return Object.fromEntries([
    ...answered.map((item) => [item.item, item.points]),
    [changed.item, points],
  ]) as Record<string, number>;
}
