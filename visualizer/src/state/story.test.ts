import { expect, test } from "vitest";
import { narrate, type Step } from "./story";

function step(text: string, at: number | null, more: Partial<Step> = {}): Step {
  const fields = { name: text, text, at, command: "", recorded: null, detail: "" };
  return { ...fields, role: "observation", status: "emerged", ...more };
}

const FAULT = { command: "chaos node crash", role: "fault", status: "scripted" } as const;

const STEPS = [
  step("healthy", 5),
  step("cut", 20, FAULT),
  step("errors", 35),
  step("election", 21),
  step("lag", 40),
  step("jump", 120, FAULT),
  step("loss", 150),
];

function told(steps: readonly Step[], now: number): string[] {
  const narration = narrate(steps, now);
  return narration ? [narration.cause, ...narration.effects].map(({ text }) => text) : [];
}

test("the narration keeps the latest cause, with its two latest effects in order of time", () => {
  expect(told(STEPS, 0)).toEqual([]);
  expect(told(STEPS, 10)).toEqual(["healthy"]);
  expect(told(STEPS, 36)).toEqual(["cut", "election", "errors"]);
  expect(told(STEPS, 119)).toEqual(["cut", "errors", "lag"]);
  expect(told(STEPS, 120)).toEqual(["jump"]);
});

test("a step that has not happened is not told", () => {
  const steps = [
    step("cut", 20, FAULT),
    step("refused", 25, { ...FAULT, status: "missed" }),
    step("due", 26, { status: "waiting" }),
    step("not true so far", null, { status: "checking" }),
    step("left out", null, { ...FAULT, status: "omitted" }),
  ];

  expect(told(steps, 30)).toEqual(["cut"]);
});
