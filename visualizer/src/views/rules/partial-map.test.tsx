import { renderToStaticMarkup } from "react-dom/server";
import { expect, it } from "vitest";
import type { Schema } from "../../api/client";
import { mapFields } from "./draft";
import { PartialMap } from "./partial-map";

const faults = [{ reason: "measured" }, { reason: "not-run" }] as Schema<"MapFault">[];

it("counts the faults that a partial map has not run", () => {
  expect(renderToStaticMarkup(<PartialMap map={{ partial: true, faults }} />)).toContain(
    "1 of 2 faults not run",
  );
  expect(renderToStaticMarkup(<PartialMap map={{ faults }} />)).toBe("");
});

it("sends a time budget only with a system", () => {
  const effort = { exhaustive: true, timeBudget: "2m" };

  expect(mapFields({ ...effort, system: "shop" })).toEqual({ ...effort, system: "shop" });
  expect(mapFields({ ...effort, system: "" })).toEqual({});
});
