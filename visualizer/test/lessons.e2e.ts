import type { Page } from "playwright-core";
import { expect } from "vitest";
import { a11yViolations, screenshot, soakTest, test, waitForView } from "./browser";
import { enter, focusTerminal, screen } from "./terminal";

const panel = (page: Page) => page.getByRole("region", { name: "Lesson", exact: true });
const button = (page: Page, name: string | RegExp) => panel(page).getByRole("button", { name });

/** For each lesson, the answer to each step: a text, the index of a choice, or none. */
const WEEK: Record<string, (string | number | null)[]> = {
  "Read a page and a dashboard": [null, "ErrorBudgetBurn", 1, 1, null],
  "Find and roll back a change": [2, 0, 2, null, null],
  "Find out why a pod restarts": [1, 2, 0, null],
  "Logs, traces and a first query": ["500", "/checkout", 2, 1, null],
  "Mitigate, escalate and tell users": [1, 2, null, null, null],
  "How a cluster elects a leader": ["etcd-0", null, 1, null, "etcd-3", "green", 1, null],
  "Quorum writes under a partition": [null, 2, null, "green", null, 2, "2", "blue", 2, "amber"],
  "Replication lag and failover": [1, null, "paid", 2, null, 1, 0, "packed"],
  "A clock that loses a write": [null, 2, null, "A", 1, 0, 1],
  "A lock with two holders": [1, 2, 0, 1, null, 2],
  "Lossy links, timeouts and a retry storm": [1, 1, 2, null, 2, null],
  "Find a partition with the host's tools": [null, "etcd-2", 1, 2, null, 2, null, 1, null],
  "A node that lies": [null, 2, 1, 2, null, 0],
  "Mixed versions, and a second fault": [null, 1, "v2.2.0", null, "store-0", 2, null],
};

/** For each lesson, the step whose screenshot is taken in every look. */
const PICTURED_STEPS = [4, 1, 2, 3, 4, 4, 4, 2, 3, 3, 5, 4, 3, 5];

const LOOKS = [
  { width: 1440, colorScheme: "light" },
  { width: 1024, colorScheme: "light" },
  { width: 1440, colorScheme: "dark" },
  { width: 1024, colorScheme: "dark" },
] as const;

async function openLesson(page: Page, trainee: string, title: string): Promise<void> {
  await page.getByLabel("Trainee", { exact: true }).fill(trainee);
  await page.getByRole("listitem").getByRole("button", { name: title }).click();
  await page.getByRole("button", { name: "Open this lesson" }).click();
  await focusTerminal(page);
}

async function answer(page: Page, given: string | number): Promise<void> {
  await (typeof given === "number"
    ? panel(page).getByRole("radio").nth(given).check()
    : panel(page).getByLabel("Your answer").fill(given));
  await button(page, /^Check$/).click();
}

/** Passes a step with nothing but what the panel offers. */
async function pass(page: Page, step: number, given: string | number | null): Promise<void> {
  await panel(page).getByText(`Step ${step} of`).waitFor();
  const command = panel(page).locator("details");
  if (await command.isVisible()) {
    await command.locator("summary").click();
    await command.getByTitle("Paste into the terminal").click();
    await enter(page, `\nwait >/dev/null; echo end-$((${step}))`, `end-${step}`);
  }
  if (given !== null) {
    await answer(page, given);
  }
  await panel(page).getByText("✓ Passed").waitFor();
}

test("a learner errs, goes back, returns later and finishes a lesson", async ({ open }) => {
  const title = "How a cluster elects a leader";
  const trainee = `learner ${Date.now()}`;
  const page = await open("/course");
  await openLesson(page, trainee, title);

  await answer(page, "etcd-3");
  await panel(page).getByRole("alert").getByText("Not quite").waitFor();
  expect(await a11yViolations(page)).toEqual([]);

  await focusTerminal(page);
  await enter(page, "chaos node crash --nodes all; sleep 40; echo $((6 * 7))", /^42/);
  await panel(page).getByRole("alert").getByText("Step 1 does not ask for this").waitFor();
  await screenshot(page, "lesson-slip");
  await button(page, "Undo it: go back to step 1").click();
  await screen(page).getByText(/^42/).waitFor({ state: "detached" });
  await focusTerminal(page);
  await enter(page, "n=$((n + 1)); sleep 40; echo $((6 * 7))", /^42/);
  await page.reload();
  await screen(page).getByText(/^42/).waitFor();
  await focusTerminal(page);
  await enter(page, "echo ran $n time", "ran 1 time");
  await button(page, "Go back…").click();
  await page.getByRole("menuitem", { name: "1. Find the leader" }).click();
  await screen(page).getByText(/^42/).waitFor({ state: "detached" });
  await page.getByTitle("Elapsed virtual time").getByText("1:00").waitFor();
  await focusTerminal(page);

  for (const [index, given] of (WEEK[title] ?? []).entries()) {
    await pass(page, index + 1, given);
    if (index === 6) {
      for (const name of ["Members down", "Leader changes in 15 minutes"]) {
        await page.getByRole("article", { name }).getByText("1", { exact: true }).waitFor();
      }
      await screenshot(page, "lesson-etcd-dashboard");
    }
    await button(page, /^(Continue|Finish the lesson)$/).click();
    if (index === 3) {
      await page.getByRole("button", { name: "Next message" }).click();
      await page.getByText("The election timer of etcd-4 runs out").waitFor();
    }
    if (index === 0) {
      await panel(page).getByText("Step 2 of").waitFor();
      await page.goto(new URL("/course", page.url()).href);
      await openLesson(page, trainee, title);
    }
  }

  await page.getByRole("link", { name: "Practice it in a drill" }).click();
  await page.getByRole("heading", { name: "An etcd member is down" }).waitFor();
  await page.getByText("1 of 14 lessons finished").waitFor();
});

for (const [number, [title, answers]] of Object.entries(WEEK).entries()) {
  soakTest(`the lesson "${title}" needs only what it shows`, async ({ open }) => {
    const page = await open("/course");
    await openLesson(page, `week ${Date.now()}`, title);
    for (const [index, given] of answers.entries()) {
      await pass(page, index + 1, given);
      const isPictured = index + 1 === PICTURED_STEPS[number];
      for (const [i, { width, colorScheme }] of LOOKS.entries()) {
        // Every lesson has at least four steps, so axe checks it in every look.
        const isChecked = i === index % LOOKS.length;
        if (isChecked || isPictured) {
          await page.setViewportSize({ width, height: 800 });
          await page.emulateMedia({ colorScheme });
          await waitForView(page);
          await screenshot(page, `lesson-${number + 1}-${index + 1}-${width}-${colorScheme}`);
        }
        if (isChecked) {
          expect.soft(await a11yViolations(page)).toEqual([]);
        }
      }
      await button(page, /^(Continue|Finish the lesson)$/).click();
    }
    await panel(page).getByText("You have finished this lesson").waitFor();
  });
}
