import { describe, expect, it } from "vitest";
import { date, duration, speed, stopwatch } from "./time";

describe("time formatting", () => {
  it.each([
    [0, "0:00.0"],
    [65.26, "1:05.2"],
    [59.999, "0:59.9"],
    [0.3, "0:00.3"],
    [3845.2, "1:04:05.2"],
    [-1.5, "-0:01.5"],
  ])("%d s is formatted as time %s", (seconds, text) => {
    expect(stopwatch(seconds)).toBe(text);
  });

  it.each([
    [480, "8m"],
    [5400, "1h 30m"],
    [0.25, "250ms"],
    [0.000_02, "20µs"],
    [0, "0s"],
    [90_061, "1d 1h"],
  ])("%d s is formatted as duration %s", (seconds, text) => {
    expect(duration(seconds)).toBe(text);
  });

  it("omits insignificant digits", () => {
    expect(date("2026-11-01T09:02:00.123Z")).toBe("2026-11-01 09:02:00");
    expect(speed(0.1)).toBe("0.1×");
    expect(speed(1000)).toBe("1,000×");
  });
});
