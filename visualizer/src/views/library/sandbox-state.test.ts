import { expect, it } from "vitest";
import { Problem } from "../../api/problem";
import type { Reading } from "../../state/clock";
import { age, silenceWords, stateWords } from "./sandbox-state";

const reading: Reading = { state: "running", speed: 10, virtualSeconds: 60, date: "", heardAt: 0 };

it("goes on with the time of what runs, and of nothing else", () => {
  expect(stateWords(reading, 1000)).toBe("1:10 at 10×");
  expect(stateWords({ ...reading, state: "paused" }, 1000)).toBe("1:00, paused");
  expect(stateWords({ ...reading, state: "over" }, 1000)).toBe("ended at 1:00");
});

it("tells what comes back from what does not", () => {
  expect(silenceWords(new Problem(503, ""))).toContain("restoring");
  expect(silenceWords(new Problem(500, ""))).toBe("failed");
  expect(silenceWords(new Problem(401, ""))).toBe("token required");
});

it("tells the age of a sandbox in one unit", () => {
  const created = new Date(performance.timeOrigin).toISOString();

  expect(age(created, 5000)).toBe("created just now");
  expect(age(created, 3_725_000)).toBe("created 1h ago");
});
