import { expect } from "vitest";
import { a11yViolations, waitForView, screenshot, soakTest, test } from "./browser";
import { clipped } from "./clipping";
import { enter, focusTerminal, screen } from "./terminal";

test("a trainee plays a course drill and appears in the overview", async ({ open }) => {
  const trainee = `Ada ${Date.now()}`;
  const page = await open("/course");
  await page.getByLabel("Trainee", { exact: true }).fill(trainee);
  await page.getByRole("button", { name: /^An etcd member is down/ }).click();
  await screenshot(page, "course");
  await page.getByRole("button", { name: "Start this drill" }).click();
  await focusTerminal(page);

  // The page arrives while a line is being typed.
  await page.keyboard.type("promq");
  await page.getByRole("button", { name: "Skip ahead" }).click();
  await screen(page).getByText("] PAGE ").first().waitFor();
  await page.keyboard.press("Tab");
  await screen(page).getByText("$ promql").waitFor();
  await enter(page, `'up{job="etcd"} == 0'`, "=> 0");
  await screenshot(page, "course-paged");
  expect(await clipped(page)).toEqual([]);
  const node = /instance="(etcd-\d)/.exec(await screen(page).innerText())?.[1] ?? "";

  await enter(
    page,
    `if ssh ${node} systemctl is-active etcd; then claim pause ${node}; else claim crash ${node}; fi\n` +
      `ssh ${node} sudo systemctl restart etcd ||\n` +
      `escalate datacenter --node ${node} --evidence 'ssh times out'\nfinish`,
    "] END ",
  );
  await page.getByText("Time to resolve").waitFor();
  await page.getByRole("list", { name: "Your commands" }).getByText("promql").waitFor();
  await page.getByRole("list", { name: "Reference responder" }).getByText("claim").waitFor();
  await screenshot(page, "course-score");

  await page.getByRole("link", { name: "Back to the course" }).click();
  await page.getByText(/^1 of \d+ drills passed/).waitFor();
  await page.getByRole("tab", { name: "All trainees" }).click();
  await page.getByRole("rowheader", { name: trainee }).waitFor();
  await screenshot(page, "course-trainees");

  await page.getByRole("tab", { name: "Readiness" }).click();
  await page.getByText("not a certificate").waitFor();
  const row = page.getByRole("row", { name: trainee });
  await row.getByRole("button", { name: /^no update / }).waitFor();
  await screenshot(page, "course-readiness");
  expect(await a11yViolations(page)).toEqual([]);
  await row
    .getByRole("button", { name: /^shown (gold|silver|bronze) × 1 1 of 1 passed \d{4}-/ })
    .click();
  await page.getByRole("dialog").getByText("shown: quorum").waitFor();
  await page.getByRole("dialog").getByRole("link", { name: "Open debrief" }).click();
  await page.getByText("Time to resolve").waitFor();
});

test("the only main action is the next step of the path", async ({ open }) => {
  const page = await open("/course");
  const mainActions = page.locator("main [data-variant=filled]");
  const first = page.getByRole("listitem").filter({ hasText: "Read a page and a dashboard" });

  await page.getByText("Your next lesson").waitFor();
  expect(await mainActions.allInnerTexts()).toEqual(["Open this lesson"]);

  await first.getByRole("button", { name: "Checkouts fail" }).click();
  await page.getByRole("heading", { name: "Checkouts fail" }).waitFor();
  expect(await mainActions.allInnerTexts()).toEqual(["Start this drill"]);
});

soakTest("a surprise drill is anonymous, and its terminal has the usual keys", async ({ open }) => {
  const page = await open("/course");
  await page.getByRole("button", { name: "Surprise me" }).click();
  await page.getByRole("heading", { name: "Surprise drill" }).waitFor();
  expect(await page.title()).toBe("Surprise drill · Skew");
  await focusTerminal(page);

  await enter(page, "for i in 1 2; do", /^>\s*$/);
  await enter(page, "echo n$i; done", "n2");
  await enter(page, "echo $((6 * 7)); sleep 600", /^42/);
  await page.keyboard.press("Control+c");
  await enter(page, "echo status $?", "status 130");

  await page.keyboard.press("Control+r");
  await page.keyboard.type("sle");
  await screen(page).getByText("(reverse-i-search)`sle': echo $((6 * 7))").waitFor();
  await page.keyboard.press("Control+c");
  await page.keyboard.press("ArrowUp");
  await enter(page, " again", /^status 0 again/);
});

soakTest("the course page is accessible and fits a phone", async ({ open }) => {
  const page = await open("/course", { theme: "dark" });
  await waitForView(page);
  expect(await a11yViolations(page)).toEqual([]);
  await page.setViewportSize({ width: 390, height: 800 });
  await screenshot(page, "course-phone");
  expect(await page.locator("main").evaluate((main) => main.scrollWidth)).toBeLessThanOrEqual(390);
});
