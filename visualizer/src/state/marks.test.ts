import { expect, it } from "vitest";
import { type Alerts, type Mark, marksAt, marksOf, adjacentMark, type Run } from "./marks";

const run: Run = {
  virtualSeconds: 400,
  binSeconds: 1,
  lines: { debug: [], info: [], warn: [], error: [] },
  campaigns: [],
  phases: [],
  landmarks: [
    { at: 88, node: "etcd-2", kind: "role-changed", message: "became leader in term 3" },
    {
      at: 200,
      node: "operator",
      kind: "operator-act",
      message: "chaos network heal",
      text: "sudo iptables -F",
    },
  ],
  acts: [
    {
      at: 170,
      command: "chaos node restart --nodes store-1",
      description: "chaos node restart --nodes store-1",
      text: "ssh store-1 sudo reboot",
    },
    {
      at: 200,
      command: "chaos network heal",
      description: "chaos network heal",
      text: "sudo iptables -F",
    },
  ],
  said: [{ at: 150, who: "ada", claim: "partition etcd-0" }],
};

const alert = (alertname: string, firedAt: number | null, resolvedAt: number | null) => ({
  fingerprint: alertname,
  alertname,
  labels: { severity: "page" },
  state: "firing" as const,
  activeAt: 90,
  firedAt,
  resolvedAt,
  value: 1,
  annotations: { summary: "no leader" },
});

const silence = (from: number, until: number) => ({
  id: String(from),
  matchers: [{ name: "severity", value: "page" }],
  from,
  until,
  createdBy: "ada",
  comment: "",
});

const alerts: Alerts = {
  virtualSeconds: 400,
  alerts: [alert("Brief", null, 95), alert("NoLeader", 130, 280)],
  pages: [],
  acknowledged: { NoLeader: { at: 140, by: "ada" } },
  silences: [silence(145, 160), silence(390, 380), silence(500, 900)],
};

const fault = {
  entry: "cut",
  command: "chaos network partition",
  text: "cut the network links (on a, b)",
  nodes: ["a", "b"],
  from: 86,
  to: null,
};

const texts = (marks: readonly Mark[]) => marks.map((mark) => mark.text);

it("lists marks in time order and omits alerts that never fired", () => {
  expect(texts(marksOf(run, alerts, [fault]))).toEqual([
    "cut the network links (on a, b)",
    "etcd-2 became leader in term 3",
    "NoLeader: no leader",
    "ada acknowledged NoLeader",
    'ada silenced severity="page"',
    "ada diagnosed: partition etcd-0",
    "ssh store-1 sudo reboot",
    "sudo iptables -F",
  ]);
});

it("marks a harmless change as an action", () => {
  const [mark] = marksOf(run, alerts, [{ ...fault, routine: true }]);

  expect(mark).toMatchObject({ kind: "act", at: 86, until: 86 });
});

it("finds the marks that start near a time and those in progress", () => {
  const { started, ongoing } = marksAt(marksOf(run, alerts, [fault]), 141, 2);

  expect(texts(started)).toEqual(["ada acknowledged NoLeader"]);
  expect(texts(ongoing)).toEqual(["cut the network links (on a, b)", "NoLeader: no leader"]);
});

it("finds the next and previous mark", () => {
  const marks = marksOf(run, alerts, []);
  expect(adjacentMark(marks, 130, true)?.at).toBe(140);
  expect(adjacentMark(marks, 130, false)?.at).toBe(88);
  expect(adjacentMark(marks, 200, true)).toBeUndefined();
});
