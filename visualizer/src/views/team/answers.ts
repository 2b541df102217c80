import type { ApiResponse, ApiRequest } from "../../api/client";

export type Item = ApiResponse<"/api/maturity">["items"][number];

/** The meaning of each self-assessment score. */
export const MEANINGS = [
  "0: not implemented",
  "1: understood only",
  "2: for one system",
  "3: for critical systems",
  "4: for all systems",
  "5: tested within 3 months",
] as const;

/** All answers with one changed, because the server replaces them together. */
export function answersWith(
  items: readonly Item[],
  changed: Item,
  points: number,
): ApiRequest<"/api/maturity/answers", "put"> {
  const answered = items.filter((item) => item.source === "answered");
  return Object.fromEntries([
    ...answered.map((item) => [item.item, item.points]),
    [changed.item, points],
  ]) as Record<string, number>;
}
