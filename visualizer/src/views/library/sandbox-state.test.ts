import { expect, it } from "vitest";
import { Problem } from "../../api/problem";
import type { ClockReading } from "../../state/clock";
import { age, errorText, stateText } from "./sandbox-state";

const reading: ClockReading = {
  state: "running",
  speed: 10,
  virtualSeconds: 60,
  date: "",
  receivedAt: 0,
};

it("extrapolates the time only while running", () => {
  expect(stateText(reading, 1000)).toBe("1:10 at 10×");
  expect(stateText({ ...reading, state: "paused" }, 1000)).toBe("1:00, paused");
  expect(stateText({ ...reading, state: "over" }, 1000)).toBe("ended at 1:00");
});

it("distinguishes temporary from permanent errors", () => {
  expect(errorText(new Problem(503, ""))).toContain("restoring");
  expect(errorText(new Problem(500, ""))).toBe("failed");
  expect(errorText(new Problem(401, ""))).toBe("token required");
});

it("formats the age in one unit", () => {
  const created = new Date(performance.timeOrigin).toISOString();

  expect(age(created, 5000)).toBe("created just now");
  expect(age(created, 3_725_000)).toBe("created 1h ago");
});
