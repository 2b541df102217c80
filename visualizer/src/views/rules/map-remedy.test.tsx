import { renderToStaticMarkup } from "react-dom/server";
import { expect, it } from "vitest";
import type { Schema } from "../../api/client";
import { Remedy } from "./map-remedy";

const GAP = { findings: ["gap"] } as Schema<"MapFailure">;

it("shows advice in place of a suggested rule", () => {
  const advice = "WebDown fires for it: make that alert page";

  expect(renderToStaticMarkup(<Remedy failure={{ ...GAP, advice }} />)).toBe(`<p>${advice}</p>`);
});

it("suggests each rule that an alternative needs once", () => {
  const catcher = { alert: "RequestsSlow", expr: "up", for: "2m", missingMetric: null };
  const failure = {
    findings: ["conditional"],
    alternatives: [{ catcher }, { catcher }],
  } as Schema<"MapFailure">;

  expect(
    renderToStaticMarkup(<Remedy failure={failure} />).match(/with RequestsSlow/g),
  ).toHaveLength(1);
});

it("says so if a gap has no remedy", () => {
  expect(renderToStaticMarkup(<Remedy failure={GAP} />)).toContain("No suggested rule detects");
});

it("does not claim on a partial map that no rule would fire", () => {
  expect(renderToStaticMarkup(<Remedy failure={GAP} isMapPartial />)).toContain(
    "A partial map suggests no rules",
  );
});
