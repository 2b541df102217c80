import { expect, test } from "vitest";
import { effectsOf } from "./effect-series";

const healthy = { node: "etcd-0", offsetSeconds: 0.001 };
const SAMPLES = [
  { at: 5, failedShare: 0.2, lostWrites: 0, clock: healthy },
  { at: 10, failedShare: 0, lostWrites: 3, clock: { node: "store-1", offsetSeconds: -300 } },
  { at: 15, lostWrites: 4, clock: healthy },
];

const readings = (count: number, isWhole = false) =>
  effectsOf(SAMPLES.slice(0, count), isWhole).map(({ title, reading }) => `${title}: ${reading}`);

test("a clock is charted from when it is wrong", () => {
  expect(readings(1)).toEqual(["Failed requests: 20 %", "Lost writes: none found"]);
  expect(readings(2)).toContain("Clock of store-1: 5m behind");
  expect(readings(3)).toEqual([
    "Failed requests: no requests",
    "Clocks: correct",
    "Lost writes: 4",
  ]);
});

test("a whole run is read by its worst moments", () => {
  expect(readings(3, true)).toEqual([
    "Failed requests: up to 20 %",
    "Clock of store-1: 5m behind",
    "Lost writes: 4",
  ]);
});

test("a run without requests or checkers claims no zeros", () => {
  expect(effectsOf([{ at: 5, clock: healthy }], true)).toEqual([]);
});
