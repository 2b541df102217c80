import { expect, it } from "vitest";
import { timeScale } from "../../base/time-scale";
import type { Run } from "../../state/marks";
import { alertItems, type Item, lanesOf, place } from "./lanes";

const item = (text: string, from: number, to: number): Item => ({
  text,
  detail: text,
  segments: [{ from, to, style: "fault" }],
});

const scale = timeScale([0, 1000], 1000);

it("packs items into a row and moves overlapping ones down", () => {
  const items = [item("one", 0, 100), item("two", 50, 150), item("three", 200, 300)];

  expect(place(items, scale, 1000, 8).map(({ row }) => row)).toEqual([0, 1, 0]);
});

it("omits labels when the last row is full", () => {
  const placed = place([item("one", 0, 100), item("two", 50, 150)], scale, 1000, 1);

  expect(placed.map(({ row, left }) => [row, left])).toEqual([
    [0, 0],
    [0, undefined],
  ]);
});

it("groups nodes that went down together and ignores boot time", () => {
  const phase = (node: string, from: number, to: number) => ({
    node,
    state: "down" as const,
    from,
    to,
  });
  const run: Run = {
    virtualSeconds: 100,
    binSeconds: 1,
    lines: { debug: [], info: [], warn: [], error: [] },
    campaigns: [],
    phases: [phase("a", 0, 0.1), phase("b", 50, 60), phase("c", 52, 60), phase("b", 80, 90)],
    landmarks: [],
    acts: [],
    said: [],
  };

  const lanes = lanesOf(
    run,
    { virtualSeconds: 100, alerts: [], pages: [], acknowledged: {}, silences: [] },
    [],
  );

  expect(lanes.map(({ title }) => title)).toEqual(["Nodes"]);
  expect(lanes[0]?.items.map(({ text }) => text)).toEqual(["b, c down", "b down"]);
});

it("marks an alert as silenced only while all its active instances are", () => {
  const alert = (instance: string, state: "firing" | "inactive") => ({
    alertname: "Skew",
    labels: { instance },
    state,
    activeAt: 10,
    firedAt: 20,
    resolvedAt: state === "firing" ? null : 30,
    value: 1,
    annotations: {},
  });
  const silence = {
    id: "a",
    matchers: [{ name: "instance", value: "a" }],
    from: 40,
    until: 60,
    createdBy: "ada",
    comment: "",
  };
  const name = (virtualSeconds: number, other: "firing" | "inactive") =>
    alertItems([alert("a", "firing"), alert("b", other)], {
      virtualSeconds,
      silences: [silence],
    })[0]?.text;

  expect(name(50, "inactive")).toBe("Skew (silenced)");
  expect(name(50, "firing")).toBe("Skew");
  expect(name(60, "inactive")).toBe("Skew");
});
