import { describe, expect, it } from "vitest";
import type { ActivePage } from "../../state/pager";
import { subjectOf } from "./chart-choice";
import { firingLines, largestLines, meets } from "./chart-lines";

const page = (name: string, at: number): ActivePage => ({
  name,
  at,
  alerts: [],
  by: undefined,
  silence: undefined,
});

const series = (instance: string, last: number) => ({ labels: { instance }, values: [0, last] });

describe("the workspace's charts", () => {
  it("open the alert of a page, and keep the user's choice until the next one", () => {
    const choice = { subject: { system: "etcd" }, pagedAt: 60 };
    expect(subjectOf(undefined, [])).toEqual({ system: undefined });
    expect(subjectOf(undefined, [page("Slow", 60)])).toEqual({ alert: "Slow" });
    expect(subjectOf(choice, [page("Slow", 60)])).toEqual({ system: "etcd" });
    expect(subjectOf(choice, [page("Slow", 60), page("Down", 90)])).toEqual({ alert: "Down" });
  });

  it("know which of an alert's conditions holds now", () => {
    expect(meets([series("a", 1), series("b", 1)], "==", 0)).toBe(false);
    expect(meets([series("a", 1), series("b", 0)], "==", 0)).toBe(true);
    expect(meets([{ labels: {}, values: [5, null] }], "<", 9)).toBe(false);
  });

  it("keep the series that fires, and the one furthest from zero, among many", () => {
    const many = "a b c d e f g h".split(" ").map((name) => series(name, name === "g" ? -9 : 1));
    expect(largestLines(many).map(({ name }) => name)).toEqual("g a b c d e".split(" "));
    expect(firingLines(many, [{ instance: "h", severity: "page" }])).toEqual([
      { name: "value", values: [0, 1] },
    ]);
    expect(firingLines(many, [{ severity: "page" }])[0]?.name).toBe("g");
  });
});
