import { beforeEach, expect } from "vitest";
import type { Answer } from "../src/api/client";
import { barriers, drawn, picture, soakTest, test } from "./browser";
import { ask, type Made, runTo, sandboxAt } from "./server";

let crisis: Made;

/** When the first people are paged, and some of them are not yet. */
const CRISIS_SECONDS = 200;

beforeEach(async () => {
  crisis = await sandboxAt("truth-crisis", CRISIS_SECONDS, true);
});

const told = () =>
  ask<Answer<"/api/sandboxes/{id}/alerts">>(
    `/api/sandboxes/${crisis.id}/alerts`,
    crisis.tokens.onCall,
  );

test("whoever is on call silences what pages, by keys alone", async ({ open }) => {
  const page = await open(`/sandboxes/${crisis.id}/drill`, { token: crisis.tokens.onCall });
  const pager = page.getByRole("region", { name: "Pager" });
  const clock = pager.getByRole("listitem").filter({ hasText: "ClockSkewHigh" });
  await clock.getByRole("button", { name: "Silence" }).press("Enter");
  expect(await barriers(page)).toEqual([]);

  await page.getByLabel("Comment").fill("known");
  await page.getByLabel("Comment").press("Enter");

  await clock.getByText("silenced by anonymous, 10m left").waitFor();
  expect(await page.title()).not.toContain("ClockSkewHigh");
  const { silences } = await told();
  expect(silences).toMatchObject([{ from: CRISIS_SECONDS, until: 800, comment: "known" }]);
});

soakTest("silences say what they take, how long, and can be ended", async ({ open }) => {
  const page = await open(`/sandboxes/${crisis.id}/alerts`, { token: crisis.tokens.onCall });
  await drawn(page);
  const panel = page.locator("section", { has: page.getByRole("heading", { name: /^Silences/ }) });
  const silence = async (matchers: string, length: string, delay = "") => {
    // The list can show the previous silence before its form has closed.
    await page.getByLabel("Matchers").waitFor({ state: "detached" });
    await panel.getByRole("button", { name: "New silence" }).click();
    await page.getByLabel("Matchers").fill(matchers);
    await page.getByLabel("Duration", { exact: true }).fill(length);
    await page.getByLabel("Starts in").fill(delay);
    await page.getByLabel("Creator").fill("ada");
    await page.getByRole("button", { name: "Silence", exact: true }).last().click();
  };

  await silence("severity=warn", "5m");
  await panel.getByText("5m left").waitFor();
  await silence("team=data", "1h", "10m");
  await panel.getByText("pending: starts in 10m, for 1h").waitFor();
  await silence("team!=data", "1h");
  await page.getByRole("alert").getByText("must not match the empty string").waitFor();
  await page.keyboard.press("Escape");
  await page.getByLabel("Matchers").waitFor({ state: "detached" });

  await page.getByText(/firing, \d+ pending; \d+ silenced$/).waitFor();
  await page.getByText("silenced by ada, 5m left").first().waitFor();
  await picture(page, "silences-light");
  await page.emulateMedia({ colorScheme: "dark" });
  await picture(page, "silences-dark");
  expect(await barriers(page)).toEqual([]);

  await panel.getByRole("button", { name: 'Expire silence severity="warn"' }).click();
  await panel.getByText("1 expired").click();
  await panel.getByText("expired at 3:20").waitFor();
  expect(await page.getByText(/silenced by/).count()).toBe(0);
});

soakTest("nobody is paged for what is silenced", async ({ open }) => {
  const page = await open(`/sandboxes/${crisis.id}/alerts`, {
    token: crisis.tokens.onCall,
    width: 390,
  });
  await page.getByRole("button", { name: "New silence" }).click();
  await page.getByLabel("Matchers").fill('alertname=~".+"');
  await page.getByLabel("Duration", { exact: true }).fill("1h");
  await picture(page, "silences-phone");
  await page.getByLabel("Duration", { exact: true }).press("Enter");
  await page.getByText("1h left", { exact: false }).first().waitFor();
  const before = (await told()).pages.length;

  await runTo(crisis, 300);

  const { alerts, pages } = await told();
  expect(alerts.filter(({ firedAt }) => (firedAt ?? 0) > CRISIS_SECONDS)).not.toEqual([]);
  expect(pages).toHaveLength(before);
});
