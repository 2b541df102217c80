import { expect, it } from "vitest";
import { availability, type Catalog, defaultOf, groupsOf, idOf } from "./catalog";
import { RATED } from "./rated";

const SOURCES = RATED.flatMap(({ sources }) => sources);
const OF_SERVICES = ["services", "slo"];
const OF_STORES = ["truth-health", "truth-audit", "logical-clocks"];

function catalog(absent: string[], systems: string[], main = "", own: string[] = []): Catalog {
  const builtIn = ["etcd", "hosts", "mysql", "postgres"];
  return {
    rated: SOURCES.map((name) => ({ name, title: name, applies: !absent.includes(name) })),
    grafana: [...own, ...builtIn].map((name) => ({
      name,
      title: name,
      builtIn: !own.includes(name),
      applies: [...own, "hosts", ...systems].includes(name),
      main: name === main,
    })),
    saved: [],
  };
}

const labels = (of: Catalog) =>
  groupsOf(of).flatMap(({ items }) => items.map(({ label }) => label));

it.each([
  ["a store", catalog(OF_SERVICES, []), "skew/truth"],
  ["etcd", catalog(OF_SERVICES, ["etcd"], "etcd"), "etcd"],
  ["etcd and a store", catalog(OF_SERVICES, ["etcd"]), "skew/truth"],
  ["PostgreSQL with etcd", catalog(OF_SERVICES, ["etcd", "postgres"], "postgres"), "postgres"],
  ["an application", catalog([], ["mysql"]), "skew/services"],
  ["a team's application", catalog([], [], "", ["shop"]), "shop"],
  ["only machines", catalog([...OF_SERVICES, ...OF_STORES], []), "hosts"],
])("%s opens on a dashboard that fits", (_, of, id) => {
  expect(defaultOf(of)).toBe(id);
});

it("lists no dashboards of absent systems", () => {
  expect(labels(catalog(OF_SERVICES, ["mysql"]))).toEqual(["Truth", "Time", "hosts", "mysql"]);
});

it("withholds a dashboard if the server withholds a part of it", () => {
  const whole = catalog([], []);
  const served = [...OF_SERVICES, "message-flow", "timeouts", "retry-storm"];
  const drill = { ...whole, rated: whole.rated.filter(({ name }) => served.includes(name)) };

  expect(labels(drill)).toEqual(["Services", "SLO", "hosts"]);
  expect(RATED.filter((each) => availability(each, drill) === "withheld")).toHaveLength(2);
});

it("leaves a short name to a team's dashboard that has it", () => {
  const team = catalog([], [], "", ["services"]);

  expect(["services", "skew/services", "truth", "etcd"].map((name) => idOf(name, team))).toEqual([
    "services",
    "skew/services",
    "skew/truth",
    "etcd",
  ]);
});
