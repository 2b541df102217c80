import { expect, it } from "vitest";
import { timeScale } from "../base/time-scale";
import type { Mark, MarkKind } from "../state/marks";
import { durationsPath, iconsOf } from "./strip-marks";

const mark = (kind: MarkKind, at: number, until: number | null = at): Mark => ({
  kind,
  at,
  until,
  text: "",
});

const scale = timeScale([0, 100], 100);

it("prefers the most important mark when icons overlap", () => {
  const marks = [mark("election", 10), mark("fault", 12), mark("act", 40), mark("act", 45)];

  expect(iconsOf(marks, scale, 10)).toEqual([
    { x: 12, kind: "fault" },
    { x: 40, kind: "act" },
  ]);
});

it("merges overlapping marks and ends ongoing ones at the current time", () => {
  const marks = [mark("alert", 10, 30), mark("alert", 20, 25), mark("alert", 28, null)];

  expect(durationsPath(marks, scale, 50, 4)).toBe("M10 0h20v4h-20zM30 0h20v4h-20z");
});
