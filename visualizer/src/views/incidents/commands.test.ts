import { expect, it } from "vitest";
import { commandExamples } from "./commands";

it("suggests the shared faults of each server, followed by the commands of its system", () => {
  const examples = commandExamples({ nodes: ["lock-0", "cache-0", "client-0"], events: [] }, 0, {
    lock: ["chaos lock stall-expiry --nodes NODE"],
  });

  expect(examples.filter((each) => /jump|lock stall/.test(each))).toEqual([
    "chaos time jump --nodes lock-0 --by +30s",
    "chaos lock stall-expiry --nodes lock-0",
    "chaos time jump --nodes cache-0 --by +30s",
  ]);
});
