import { MantineProvider } from "@mantine/core";
import { renderToStaticMarkup } from "react-dom/server";
import { expect, onTestFinished, test, vi } from "vitest";
import type { Schema } from "../../api/client";
import { byVerdict, Verdicts } from "./verdicts";

test("lists the rules that need a change first, and omits those of older reports", () => {
  const rules = [
    { name: "Good", verdict: "detects" },
    { name: "Unknown", verdict: "not-tested" },
    { name: "Old" },
    { name: "Broken", verdict: "cannot-fire" },
  ] as Schema<"JudgedRule">[];

  expect(byVerdict(rules).map(({ name }) => name)).toEqual(["Broken", "Good", "Unknown"]);
});

test("the link to the page of a verdict names it in words", () => {
  vi.stubGlobal("location", { origin: "" });
  vi.stubGlobal("document", { querySelector: () => null });
  onTestFinished(() => {
    vi.unstubAllGlobals();
  });
  const rules = [{ name: "Broken", verdict: "fails-to-evaluate", page: "verdicts" }];

  const html = renderToStaticMarkup(
    <MantineProvider>
      <Verdicts report={{ rules } as Schema<"TuningReport">} />
    </MantineProvider>,
  );

  expect(html).toContain("About “fails to evaluate”");
});
