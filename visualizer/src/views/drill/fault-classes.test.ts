import { expect, it } from "vitest";
import { describeClasses } from "./fault-classes";

it("describes a class as the server does, or else by its aliases", () => {
  const classes = describeClasses([
    { name: "crash", aliases: ["down"], description: "a node is down" },
    { name: "stuck-locks", aliases: ["locks", "leases"], description: "" },
  ]);

  expect([...classes]).toEqual([
    ["crash", "a node is down"],
    ["stuck-locks", "locks, leases"],
    ["nothing", "no fault; the system is healthy"],
  ]);
});
