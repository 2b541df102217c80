import { expect, test } from "vitest";
import { type Fault, repairOf } from "./repair";

const fault = (resolved: number | null, medal: "gold" | "fail" | "none"): Fault => ({
  began: 177.4,
  resolved,
  resolution: { medal, value: null, evidence: "" },
});

test("a repaired fault has its own time, even in a drill that failed", () => {
  expect(repairOf(fault(560.2, "fail"), true)).toEqual({
    state: "repaired",
    words: "Repaired at 9:20 (lasted 6m 23s)",
  });
});

test("a fault that healed by itself is not called repaired", () => {
  expect(repairOf(fault(200, "none"), true).words).toBe("Ended at 3:20 (lasted 23s)");
});

test("an open fault can still be resolved until the drill ends", () => {
  expect(repairOf(fault(null, "fail"), false).words).toBe("Not resolved yet");
  expect(repairOf(fault(null, "fail"), true).words).toBe("Not resolved");
});
