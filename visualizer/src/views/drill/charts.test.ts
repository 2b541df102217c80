import { describe, expect, it } from "vitest";
import type { ActivePage } from "../../state/pager";
import { alertTitle, limitText } from "./alert-wording";
import { chartedAlert } from "./chart-choice";
import { firingLines, holds, largestLines } from "./chart-lines";

const page = (name: string, at: number): ActivePage => ({
  name,
  at,
  alerts: [],
  by: undefined,
  silence: undefined,
});

const series = (instance: string, last: number) => ({ labels: { instance }, values: [0, last] });

describe("the workspace's charts", () => {
  it("add the alert of a page, and keep the user's choice until the next page or its end", () => {
    const pages = [page("Slow", 60), page("Down", 90)];
    const choice = { alert: "Slow", pagedAt: 90 };
    expect(chartedAlert(undefined, [])).toBeUndefined();
    expect(chartedAlert(undefined, pages)).toBe("Down");
    expect(chartedAlert(choice, pages)).toBe("Slow");
    expect(chartedAlert(choice, [...pages, page("Full", 120)])).toBe("Full");
    expect(chartedAlert(choice, pages.slice(1))).toBe("Down");
  });

  it("know which of an alert's conditions holds now", () => {
    const isZero = [{ comparison: "==", value: 0 }];
    const ended = [{ labels: {}, values: [0, null] }];
    expect(holds([series("a", 1), series("b", 1)], isZero)).toBe(false);
    expect(holds([series("a", 1), series("b", 0)], isZero)).toBe(true);
    expect(holds(ended, isZero)).toBe(false);
    expect(holds(ended, [])).toBe(false);
    expect(holds([series("a", 1)], [])).toBe(true);
  });

  it.each([
    ["ErrorBudgetBurn", "Error budget burn"],
    ["Clock_Skew_Critical", "Clock skew critical"],
    ["etcdNoLeader", "Etcd no leader"],
    ["KubeCPUOvercommit", "Kube CPU overcommit"],
    ["MySQLReplicaStopped", "MySQL replica stopped"],
    ["HighP99Latency", "High P99 latency"],
    ["Too many 5xx", "Too many 5xx"],
  ])("title the alert %s in words", (name, title) => {
    expect(alertTitle(name)).toBe(title);
  });

  it("say in words when an alert fires", () => {
    expect(limitText({ comparison: ">=", value: 14.4 })).toBe("fires if at least 14.4");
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
