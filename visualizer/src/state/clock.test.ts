import { expect, it } from "vitest";
import { pollMillis, type ClockReading, virtualTime } from "./clock";

const reading: ClockReading = {
  state: "running",
  speed: 10,
  virtualSeconds: 60,
  date: "2026-11-01T09:01:00Z",
  receivedAt: 1000,
};

it("advances at the sandbox's speed", () => {
  expect(virtualTime(reading, 1500)).toBe(65);
});

it("does not advance while paused", () => {
  expect(virtualTime({ ...reading, state: "paused" }, 9000)).toBe(60);
});

it("limits extrapolation when the server is unreachable", () => {
  expect(virtualTime(reading, 60_000)).toBe(90);
});

it("derives the poll interval from the sandbox's speed", () => {
  expect(pollMillis({ ...reading, speed: 1 }, 2)).toBe(2000);
  expect(pollMillis({ ...reading, speed: 1000 }, 2)).toBe(500);
  expect(pollMillis({ ...reading, speed: 0.001 }, 2)).toBe(5000);
  expect(pollMillis({ ...reading, state: "paused" }, 2)).toBe(5000);
});
