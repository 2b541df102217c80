import { expect, test } from "vitest";
import { asSimulated, eventTime, runTime, spaced, timeHeading } from "./times";

test("a run with a date is labeled in UTC, across midnight", () => {
  expect(runTime({ start: "2024-03-05T23:59:30Z" }, 45)).toBe("00:00:15");
  expect(runTime({ start: null }, 75)).toBe("1:15");
});

test("an event without a date shows its offset", () => {
  expect(eventTime({ datetime: null, offset: 300 })).toBe("T+5:00");
  expect(eventTime({ datetime: null, offset: -60 })).toBe("T-1:00");
  expect(eventTime({ datetime: "2024-03-05T14:32:00Z", offset: 0 })).toBe("2024-03-05 14:32:00");
});

test("crowded marks are thinned from the first on", () => {
  const marks = [0, 4, 9, 10, 25].map((at) => ({ at }));
  expect(spaced(marks, 10).map(({ at }) => at)).toEqual([0, 10, 25]);
});

test("events move to the times of their steps, and a step that did not happen has no mark", () => {
  const events = [60, 60, 700, 779].map((at, row) => ({ row, at }));
  const rows = [
    { row: 0, at: 135 },
    { row: 2, at: 555 },
    { row: 3, at: null },
  ];

  expect(asSimulated(events, rows)).toEqual([
    { row: 1, at: 60 },
    { row: 0, at: 135 },
    { row: 2, at: 555 },
  ]);
});

test("the times of a compressed run are headed as estimates until its replay has them", () => {
  expect(timeHeading({ compressed: true }, [])).toBe("Scaled to the run");
  expect(timeHeading({ compressed: true }, [{ row: 0, at: 135 }])).toBe("In the replay");
  expect(timeHeading({ compressed: false }, [])).toBe("In the replay");
});
