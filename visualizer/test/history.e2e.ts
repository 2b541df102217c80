import { readFileSync } from "node:fs";
import type { Locator, Page } from "playwright-core";
import { expect } from "vitest";
import { a11yViolations, screenshot, test } from "./browser";

const START_SECONDS = Date.parse("2024-06-03T00:00Z") / 1000;
const DAY = 1440;

const RULES = `groups:
- name: press
  interval: 1m
  rules:
  - { alert: Rejects, expr: press_rejected_sheets > 100, for: 1m, labels: { severity: critical } }
`;

const INCIDENTS = `# The week of June 3
2024-06-04T14:00..2024-06-04T14:45 # <b>paper</b> jam
2024-06-07T14:00..2024-06-07T14:45`;

test("a threshold is dragged over uploaded history", async ({ open }) => {
  const page = await open("/rules");
  const evaluate = page.getByRole("button", { name: "Evaluate", exact: true });
  const chart = page.getByRole("group", { name: "Chart of press_rejected_sheets", exact: true });
  const figures = () => chart.getByRole("status").textContent();
  const marks = (title: RegExp) => chart.locator("svg title").filter({ hasText: title }).count();
  await upload(page, "Alert rule files", "press.yml", RULES);
  await upload(page, "History files", "press.om", history());
  await page.getByRole("textbox", { name: "Incidents" }).fill(INCIDENTS);
  await page.getByLabel("Page budget").fill("3/week");
  await page.getByLabel("Later period").fill("40%");
  await evaluate.click();

  expect(await figures()).toMatch(/2 of 2.*detect 1m.*week 29 25 in all.*over budget/);
  expect(await marks(/^False notification/)).toBe(25);
  expect(await marks(/^Caught.*<b>paper<\/b> jam/)).toBe(1);
  const results = await page.getByRole("region", { name: "Results" }).innerText();
  expect(results).toContain("3 per week and rule. The later period starts at 2024-06-06");
  expect(results).not.toMatch(/seeds|Faults and alerts|routine event/);
  await screenshot(page, "rules-history");
  expect(await a11yViolations(page)).toEqual([]);

  await holdThresholdAtMiddle(chart);
  await expect.poll(figures).toMatch(/2 of 2.* 1 in all/);
  await page.mouse.up();
  expect(await marks(/^False notification/)).toBe(1);

  await chart.getByRole("slider", { name: "for" }).press("End");
  await chart.getByRole("slider", { name: "Threshold" }).press("End");
  expect(await figures()).toContain("0 of 2");
  expect(await marks(/^Missed/)).toBe(2);

  await page.getByRole("button", { name: "Accept the remaining guesses" }).click();
  await page.getByRole("button", { name: "Tune again with these answers" }).click();
  await page.getByText("Question 1 of 1").waitFor();
  await chart.getByRole("button", { name: "Recommended" }).click();
  expect(await figures()).toMatch(/2 of 2.* 1 in all/);
  await chart.getByRole("button", { name: "Current" }).click();
  await page.context().grantPermissions(["clipboard-read", "clipboard-write"]);
  await chart.getByRole("button", { name: "Copy setting" }).click();
  await expect
    .poll(() => page.evaluate(() => navigator.clipboard.readText()))
    .toBe("expr: press_rejected_sheets > 100\nfor: 1m");

  await page.reload();
  await chart.waitFor();
  await page.getByText("upload press.om again").waitFor();
  expect(await page.getByLabel("Page budget").inputValue()).toBe("3/week");
});

test("a review of the episodes leads to a file and an edit", async ({ open }) => {
  const page = await open("/rules");
  const button = (name: string) => page.getByRole("button", { name, exact: true });
  const rule = page.getByRole("group", { name: "Rejects", exact: true });
  await upload(page, "Alert rule files", "press.yml", RULES);
  await upload(page, "History files", "press.om", history());
  await button("Evaluate").click();

  await page.getByText("Question 1 of 2").waitFor();
  await page.getByRole("img", { name: "An episode of press_rejected_sheets" }).waitFor();
  expect(await rule.locator("summary").innerText()).toContain("undecided");
  expect(await a11yViolations(page)).toEqual([]);

  await page.keyboard.press("e");
  await page.getByText("Question 2 of 2").waitFor();
  await screenshot(page, "rules-review");
  await page.keyboard.press("b");
  await page.getByText("Question 1 of 2").waitFor();
  await page.keyboard.press("n");
  await button("Real").click();
  await page.getByText("You answered 2 of 2 questions.").waitFor();

  const download = page.waitForEvent("download");
  await button("Download the file").click();
  const file = readFileSync(await (await download).path(), "utf8");
  expect(file).toMatch(/version: 1.*mark: noise.*mark: real/s);
  expect(file).not.toContain("early-warning");

  await button("Tune again with these answers").click();
  await page.getByText("No episode is undecided.").waitFor();
  await rule.getByText("Episodes: 3 real, 24 noise.").waitFor();
  await rule.getByRole("button", { name: "Recommended" }).waitFor();

  await button("Remove skew-episodes.yaml").click();
  await upload(page, "File of episodes", "skew-episodes.yaml", file.replace("noise", "loud"));
  await button("Evaluate").click();
  await page.getByRole("alert").filter({ hasText: "expected real, early-warning" }).waitFor();
});

/** Six days with a harmless peak every six hours, and three outages, of which one is not listed. */
function history(): string {
  const outages = [DAY + 840, 2 * DAY + 120, 4 * DAY + 840];
  const lines = Array.from({ length: 6 * DAY }, (_, minute) => {
    const isOutage = outages.some((start) => minute >= start && minute < start + 40);
    const healthy = minute % 360 >= 100 && minute % 360 < 104 ? 130 : 20;
    return `press_rejected_sheets ${isOutage ? 900 : healthy} ${START_SECONDS + 60 * minute}\n`;
  });
  return `${lines.join("")}# EOF\n`;
}

async function upload(page: Page, label: string, name: string, text: string): Promise<void> {
  await page
    .getByLabel(label)
    .setInputFiles({ name, mimeType: "text/plain", buffer: Buffer.from(text) });
  await page.getByRole("button", { name: `Remove ${name}` }).waitFor();
}

/** Drags the handle, and leaves the button pressed. */
async function holdThresholdAtMiddle(chart: Locator): Promise<void> {
  await chart.getByText("↕").hover();
  await chart.page().mouse.down();
  await chart.getByRole("img").hover();
}
