import { MantineProvider } from "@mantine/core";
import type { ReactNode } from "react";
import { renderToStaticMarkup } from "react-dom/server";
import { expect, test } from "vitest";
import { OverlayGrids } from "./overlay-grid";
import { plotLayout, seriesPaths } from "./plot-layout";
import { ThresholdChart } from "./threshold-chart";
import { type Chart, settingAt, settingYaml } from "./threshold-setting";
import { nearestThreshold, valueAxis, valueLabel } from "./value-axis";

test("ordinary values have a linear axis with round ticks", () => {
  const axis = valueAxis(chartOf([350, 350, 350, 430, 560], [400, 480]));

  expect(axis.isCompressed).toBe(false);
  expect(axis.ticks).toEqual([350, 400, 450, 500, 550]);
});

test.each([
  { usual: 20, threshold: 100, spike: 1e6 },
  { usual: 0.9999, threshold: 0.999, spike: 0 },
])("a spike to $spike leaves room between $usual and $threshold", ({ usual, threshold, spike }) => {
  const axis = valueAxis(chartOf([usual, usual, usual, usual, spike], [threshold, spike]));

  expect(Math.abs(axis.fraction(threshold) - axis.fraction(usual))).toBeGreaterThan(0.08);
  expect(new Set(axis.ticks.map((each) => valueLabel(each))).size).toBe(5);
});

test.each([
  { value: 97_200, unit: "seconds", label: "1d 3h" },
  { value: 1.5 * 2 ** 30, unit: "bytes", label: "1.5 GiB" },
  { value: 0.9995, unit: "ratio", label: "99.95%" },
] as const)("a value in $unit reads as $label", ({ value, unit, label }) => {
  expect(valueLabel(value, unit)).toBe(label);
});

test("a drag snaps to the threshold that is nearest on the screen", () => {
  const chart = chartOf([20, 20, 20, 20, 1e6], [100, 1000, 1e6]);
  const axis = valueAxis(chart);

  expect(nearestThreshold(chart, axis, axis.fraction(200_000))).toBe(2);
  expect(nearestThreshold(chart, axis, -3)).toBe(0);
});

test("the axis ends at the first threshold beyond the values", () => {
  const layout = plotLayout(chartOf([20, 30, 90], [50, 100, 200]), 600);

  expect(layout.axis.fraction(100)).toBe(1);
  expect(layout.y(200)).toBe(layout.y(100));
});

test("the line is interrupted where there is no data", () => {
  const chart = chartOf([1, 2, null, 3], [1, 2]);

  expect(seriesPaths(chart, plotLayout(chart, 600)).line.match(/M/g)).toHaveLength(2);
});

test("a setting is copied as YAML, with its exact duration", () => {
  const setting = settingAt(chartOf([1], [5, 7]), { threshold: 1, duration: 1 });

  expect(settingYaml(setting)).toBe("expr: queue > 7\nfor: 1h30m15s");
});

test.each(['{job="a"} > 1', 'x{a="b: c"} > 1', 'x{a="b #c"} > 1', "x\n> 1"])(
  "%j is quoted",
  (expr) => {
    expect(settingYaml({ expr, for: "0s" })).toBe(`expr: ${JSON.stringify(expr)}\nfor: 0s`);
  },
);

test("the recommended setting is copied with the old condition that it keeps", () => {
  const chart = { ...chartOf([1], [5, 7]), recommended: { threshold: 1, duration: 0 } };
  const html = (shown: Chart) =>
    render(<ThresholdChart chart={shown} budgetPerWeek={2} recommendedExpr="old or new" />);

  expect(html({ ...chart, current: null })).toContain("expr: old or new");
  expect(html(chart)).toContain("expr: queue &gt; 5");
});

test.each([true, false])("figures say whether they are an estimate: %s", (estimated) => {
  const chart = chartOf([1], [5, 7]);
  const outcomes = chart.outcomes.map((outcome) => ({ ...outcome, estimated }));

  const html = render(<ThresholdChart chart={{ ...chart, outcomes }} budgetPerWeek={2} />);

  expect(html.includes("all figures are estimates")).toBe(estimated);
});

test("undecided pages are not called false", () => {
  const html = render(<ThresholdChart chart={chartOf([1], [5])} budgetPerWeek={2} hasUndecided />);

  expect(html).toContain("False or undecided per week");
});

test("without a threshold, only `for` moves", () => {
  const html = render(<ThresholdChart chart={chartOf([1, null, 1], [0])} budgetPerWeek={2} />);

  expect(html.match(/type="range"/g)).toHaveLength(1);
  expect(html).not.toMatch(/↕|NaN/);
});

test("the slider of a lower limit has its highest value on the right", () => {
  const chart = { ...chartOf([50, 5], [30, 20, 10]), upper: false };

  expect(render(<ThresholdChart chart={chart} budgetPerWeek={2} />)).toContain(
    'aria-valuetext="30" value="2"',
  );
});

test("a grid tells an hour without a page from one that was not tried", () => {
  const smallestByHour = Array<number | null>(168).fill(0).with(25, -1).with(167, null);
  const overlay = { name: "Errors", summary: "", sizes: ["5 %"], smallestByHour };

  const html = render(<OverlayGrids overlays={[overlay]} />);

  expect(html).toContain("Mon 00:00: 5 %");
  expect(html).toContain("Tue 01:00: nothing pages");
  expect(html).toContain("Sun 23:00: not tried");
});

function render(content: ReactNode): string {
  return renderToStaticMarkup(<MantineProvider>{content}</MantineProvider>);
}

function chartOf(values: (number | null)[], thresholds: number[]): Chart {
  return {
    title: "queue",
    upper: true,
    fromMillis: 0,
    bucketMillis: 60_000,
    laterFromMillis: null,
    series: 1,
    low: values,
    high: values,
    incidents: [],
    thresholds,
    expressions: thresholds.map((value) => `queue > ${value}`),
    forSeconds: [0, 5415],
    current: { threshold: 0, duration: 0 },
    recommended: null,
    outcomes: [
      { caught: [], medianSeconds: null, falsePages: 0, falsePagesPerWeek: 0, pageBuckets: [] },
    ],
    outcomeOf: thresholds.map(() => [0, 0]),
  };
}
