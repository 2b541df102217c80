import { expect, it } from "vitest";
import { nextWrite, SHOWN_MILLIS, shownInstant, stageOf, tellWrite, type Write } from "./write";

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

it("shows what takes milliseconds in seconds, and in the end all of it", () => {
  expect(shownInstant(WRITE, 0)).toBe(10);
  expect(shownInstant(WRITE, 600)).toBe(10);
  expect(shownInstant(WRITE, 1850)).toBeCloseTo(10.002, 6);
  expect(shownInstant(WRITE, 3100)).toBeCloseTo(10.004, 6);
  expect(shownInstant(WRITE, SHOWN_MILLIS)).toBeCloseTo(10.02, 6);
  expect(shownInstant({ ...WRITE, quorum: null }, Infinity)).toBeCloseTo(10.02, 6);
});

it("tells those who made the quorum from those who came later", () => {
  const stages = (at: number) => WRITE.copies.map((each) => stageOf(each, WRITE, at));

  expect(stages(10.001)).toEqual(["copy", "copy"]);
  expect(stages(10.003)).toEqual(["answer", "copy"]);
  expect(stages(10.004)).toEqual(["counted", "copy"]);
  expect(stages(10.02)).toEqual(["counted", "late"]);
});

it("says in words what became of a write", () => {
  expect(tellWrite(WRITE)).toBe("quorum after 4ms, acked by store-1; store-2 acked 16ms later");
  expect(tellWrite({ ...WRITE, copies: [copy("store-1", 10.002, null)] })).toBe(
    "quorum after 4ms; no ack yet from store-1",
  );
  expect(tellWrite({ ...WRITE, quorum: null })).toContain("no quorum was reached");
});

it("gives each coordinator its turn, but shows the last write where time stands still", () => {
  const writes = ["a", "b", "c"].map((coordinator, i) => ({
    ...WRITE,
    coordinator,
    begun: 30 - 10 * i,
  }));
  const next = (last: number | undefined, chosen?: string, isRunning = true) =>
    nextWrite(writes, last === undefined ? undefined : writes[last], chosen, isRunning)
      ?.coordinator;

  expect([next(undefined), next(0), next(1), next(2)]).toEqual(["a", "b", "c", "a"]);
  expect(next(0, "c")).toBe("c");
  expect(next(0, "nobody")).toBe("b");
  expect(next(1, undefined, false)).toBe("a");
  expect(nextWrite([], undefined, undefined, true)).toBeUndefined();
});
