import { readFileSync } from "node:fs";
import { expect, it } from "vitest";
import { fieldsAt, type Schema, valuesAt } from "./scenario-schema";
import { ITEM } from "./yaml-path";

const published = JSON.parse(
  readFileSync("../scenarios/schema/scenario.schema.json", "utf8"),
) as Schema;

it("knows what can stand in a scenario", () => {
  const names = fieldsAt(published, []).map(({ label }) => label);

  expect(names).toContain("topology");
  expect(fieldsAt(published, ["timeline", ITEM]).map(({ label }) => label)).toContain("fault");
});

it("knows the values of a field that has few", () => {
  const roles = valuesAt(published, ["topology", "nodes", ITEM, "role"]);

  expect(roles.map(({ label }) => label)).toContain("etcd");
});

it("suggests the declared fault commands", () => {
  const commands = valuesAt(published, ["timeline", ITEM, "fault"]).map(({ label }) => label);

  expect(commands).toContain("chaos network partition");
  expect(commands).toContain("chaos replication stop");
});

it("knows nothing of what nobody described", () => {
  expect(fieldsAt(published, ["no-such-field"])).toEqual([]);
});
