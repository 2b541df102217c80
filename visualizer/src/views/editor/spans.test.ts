import { expect, it } from "vitest";
import { spans } from "./spans";

it("extends a fault to the end of the run, but not beyond", () => {
  expect(spans({ command: "", atSeconds: 10 }, 60)).toEqual([[10, 60]]);
  expect(spans({ command: "", atSeconds: 50, forSeconds: 20 }, 60)).toEqual([[50, 60]]);
});

it("repeats a fault until its last start", () => {
  const fault = { command: "", atSeconds: 10, forSeconds: 1, everySeconds: 20, untilSeconds: 50 };

  expect(spans(fault, 60)).toEqual([
    [10, 11],
    [30, 31],
    [50, 51],
  ]);
});
