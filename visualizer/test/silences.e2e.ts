import { beforeEach, expect } from "vitest";
import type { ApiResponse } from "../src/api/client";
import { a11yViolations, waitForView, screenshot, soakTest, test } from "./browser";
import { callApi, type CreatedSandbox, runTo, sandboxAt } from "./server";
import { join } from "./team";

let crisis: CreatedSandbox;

/** Some alerts have paged by this time, and others have yet to fire. */
const CRISIS_SECONDS = 200;

beforeEach(async () => {
  crisis = await sandboxAt("truth-crisis", CRISIS_SECONDS, true);
});

const fetchAlerts = () =>
  callApi<ApiResponse<"/api/sandboxes/{id}/alerts">>(
    `/api/sandboxes/${crisis.id}/alerts`,
    crisis.tokens.onCall,
  );

test("the on-call engineer silences a page with the keyboard", async ({ open }) => {
  const page = await open(`/sandboxes/${crisis.id}/drill`, { token: crisis.tokens.onCall });
  await join(page, "ada");
  await page.getByLabel("Message to the channel").fill("<b>On it</b>");
  await page.keyboard.press("Enter");
  await page.getByRole("log").getByText("<b>On it</b>").waitFor();
  const pager = page.getByRole("region", { name: "Pager" });
  const clock = pager.getByRole("listitem").filter({ hasText: "ClockSkewHigh" });
  await clock.getByRole("button", { name: "Silence" }).press("Enter");
  expect(await a11yViolations(page)).toEqual([]);

  await page.getByLabel("Comment").fill("known");
  await page.getByLabel("Comment").press("Enter");

  await clock.getByText("silenced by ada, 10m left").waitFor();
  expect(await page.title()).not.toContain("ClockSkewHigh");
  const { silences } = await fetchAlerts();
  expect(silences).toMatchObject([{ from: CRISIS_SECONDS, until: 800, comment: "known" }]);
});

soakTest(
  "silences show their matching alerts and duration, and can be expired",
  async ({ open }) => {
    const page = await open(`/sandboxes/${crisis.id}/drill`, { token: crisis.tokens.onCall });
    await join(page, "ada");
    await page.getByRole("link", { name: "Alerts", exact: true }).click();
    await waitForView(page);
    const panel = page.locator("section", {
      has: page.getByRole("heading", { name: /^Silences/ }),
    });
    const silence = async (matchers: string, length: string, delay = "") => {
      // The list can show the previous silence before its form has closed.
      await page.getByLabel("Matchers").waitFor({ state: "detached" });
      await panel.getByRole("button", { name: "New silence" }).click();
      await page.getByLabel("Matchers").fill(matchers);
      await page.getByLabel("Duration", { exact: true }).fill(length);
      await page.getByLabel("Starts in").fill(delay);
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
    await screenshot(page, "silences-light");
    await page.emulateMedia({ colorScheme: "dark" });
    await screenshot(page, "silences-dark");
    expect(await a11yViolations(page)).toEqual([]);

    await panel.getByRole("button", { name: 'Expire silence severity="warn"' }).click();
    await panel.getByText("1 expired").click();
    await panel.getByText("expired at 3:20").waitFor();
    expect(await page.getByText(/silenced by/).count()).toBe(0);
  },
);

soakTest("silenced alerts send no notifications", async ({ open }) => {
  const page = await open(`/sandboxes/${crisis.id}/alerts`, {
    token: crisis.tokens.onCall,
    width: 390,
  });
  await page.getByRole("button", { name: "New silence" }).click();
  await page.getByLabel("Matchers").fill('alertname=~".+"');
  await page.getByLabel("Duration", { exact: true }).fill("1h");
  await screenshot(page, "silences-phone");
  await page.getByLabel("Duration", { exact: true }).press("Enter");
  await page.getByText("1h left", { exact: false }).first().waitFor();
  const before = (await fetchAlerts()).pages.length;

  await runTo(crisis, 300);

  const { alerts, pages } = await fetchAlerts();
  expect(alerts.filter(({ firedAt }) => (firedAt ?? 0) > CRISIS_SECONDS)).not.toEqual([]);
  expect(pages).toHaveLength(before);
});
