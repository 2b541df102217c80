import { expect, it } from "vitest";
import { resolveLink } from "./handbook-page";

it("resolves handbook links and ignores external ones", () => {
  expect(resolveLink("operations/clocks", "")).toEqual({ page: "clocks", anchor: "" });
  expect(resolveLink("split-brain#two-clusters", "SplitBrainActive")).toEqual({
    page: "split-brain",
    anchor: "two-clusters",
  });
  expect(resolveLink("#over-when", "clocks")).toEqual({ page: "clocks", anchor: "over-when" });
  expect(resolveLink("https://example.org/operations/clocks", "clocks")).toBeUndefined();
});
