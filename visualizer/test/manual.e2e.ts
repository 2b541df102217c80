import { expect } from "vitest";
import { screenshot, soakTest } from "./browser";

soakTest("the manual is linked, searched and read", async ({ open }) => {
  const ui = await open("/");
  await ui.getByRole("button", { name: "Help and theme" }).click();
  const address = await ui.getByRole("menuitem", { name: "Manual" }).getAttribute("href");
  expect(address).toMatch(/\/manual\/$/);

  const page = await open("/manual");
  await page.getByRole("heading", { name: "Skew manual" }).waitFor();
  await page.getByRole("button", { name: "Search" }).click();
  await page.getByRole("searchbox").fill("no-buckets");
  const result = page.locator('.results a[href*="checks/no-buckets.html"]').first();
  await result.waitFor();
  await screenshot(page, "manual-search");
  await result.click();

  await page.getByRole("heading", { name: "no-buckets", level: 1 }).waitFor();
  await page.reload();
  await page.getByText("sum by (job, le)").first().waitFor();
  await screenshot(page, "manual-page");
});
