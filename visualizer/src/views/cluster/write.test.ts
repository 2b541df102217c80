import { expect, it } from "vitest";
import {
  nextWrite,
  TOTAL_MILLIS,
  animationTime,
  stageOf,
  describeWrite,
  type Write,
} from "./write";

const copy = (to: string, arrived: number, heard: number | null) => ({
  to,
  sent: 10,
  arrived,
  heard,
});

const WRITE: Write = {
  coordinator: "store-0",
  what: "carts:key-2",
  begun: 10,
  quorum: 10.004,
  copies: [copy("store-1", 10.002, 10.004), copy("store-2", 10.01, 10.02)],
};

it("stretches milliseconds to seconds and ends at the last ack", () => {
  expect(animationTime(WRITE, 0)).toBe(10);
  expect(animationTime(WRITE, 600)).toBe(10);
  expect(animationTime(WRITE, 1850)).toBeCloseTo(10.002, 6);
  expect(animationTime(WRITE, 3100)).toBeCloseTo(10.004, 6);
  expect(animationTime(WRITE, TOTAL_MILLIS)).toBeCloseTo(10.02, 6);
  expect(animationTime({ ...WRITE, quorum: null }, Infinity)).toBeCloseTo(10.02, 6);
});

it("distinguishes quorum acks from late ones", () => {
  const stages = (at: number) => WRITE.copies.map((each) => stageOf(each, WRITE, at));

  expect(stages(10.001)).toEqual(["copy", "copy"]);
  expect(stages(10.003)).toEqual(["answer", "copy"]);
  expect(stages(10.004)).toEqual(["counted", "copy"]);
  expect(stages(10.02)).toEqual(["counted", "late"]);
});

it("describes the outcome of a write", () => {
  expect(describeWrite(WRITE)).toBe("quorum after 4ms, acked by store-1; store-2 acked 16ms later");
  expect(describeWrite({ ...WRITE, copies: [copy("store-1", 10.002, null)] })).toBe(
    "quorum after 4ms; no ack yet from store-1",
  );
  expect(describeWrite({ ...WRITE, quorum: null })).toContain("no quorum was reached");
});

it("rotates through coordinators, but shows the latest write while paused", () => {
  const writes = ["a", "b", "c"].map((coordinator, i) => ({
    ...WRITE,
    coordinator,
    begun: 30 - 10 * i,
  }));
  const next = (last: number | undefined, selected?: string, isRunning = true) =>
    nextWrite(writes, last === undefined ? undefined : writes[last], selected, isRunning)
      ?.coordinator;

  expect([next(undefined), next(0), next(1), next(2)]).toEqual(["a", "b", "c", "a"]);
  expect(next(0, "c")).toBe("c");
  expect(next(0, "nobody")).toBe("b");
  expect(next(1, undefined, false)).toBe("a");
  expect(nextWrite([], undefined, undefined, true)).toBeUndefined();
});
