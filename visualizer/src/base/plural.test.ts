import { expect, it } from "vitest";
import { plural } from "./plural";

it("uses the singular only for one", () => {
  expect([0, 1, 1200].map((count) => plural(count, "node"))).toEqual([
    "0 nodes",
    "1 node",
    "1,200 nodes",
  ]);
});
