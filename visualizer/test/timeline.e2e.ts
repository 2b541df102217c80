import type { Page } from "playwright-core";
import { expect } from "vitest";
import { waitForView, screenshot, soakTest, test } from "./browser";
import { sandboxAt } from "./server";

soakTest("lanes leave room for the log", async ({ open }) => {
  const { id, tokens } = await sandboxAt("truth-crisis", 300, true);
  const page = await open(`/sandboxes/${id}/timeline`, { token: tokens.trainer });
  await waitForView(page);
  const log = page.getByRole("list", { name: "Log lines, newest first" });
  await log.getByRole("listitem").first().waitFor();

  for (const height of [800, 600]) {
    await page.setViewportSize({ width: 1280, height });
    const box = await log.boundingBox();
    expect(box?.height).toBeGreaterThan(150);
    expect((box?.y ?? 0) + (box?.height ?? 0)).toBeLessThanOrEqual(height);
  }
});

test("a branch is compared with the baseline", async ({ open }) => {
  const scenario = "name: small\nduration: 60s\ntopology: { nodes: [{ role: etcd, count: 3 }] }\n";
  const { id, tokens } = await sandboxAt(scenario, 20);
  const page = await open(`/sandboxes/${id}/timeline`, { token: tokens.trainer });

  await compareWithHeal(page);

  await page.getByText("Branch: with “chaos network heal”").waitFor();
});

soakTest("a branch comparison shows its progress", async ({ open }) => {
  const { id, tokens } = await sandboxAt("truth-crisis", 20);
  const page = await open(`/sandboxes/${id}/timeline`, { token: tokens.trainer });

  await compareWithHeal(page);

  const status = page.getByRole("status").filter({ hasText: "Running the baseline" });
  await status.getByText(/: [1-9]\d* %/).waitFor();
  await screenshot(page, "timeline-comparing");
  await page.getByText("Branch: with “chaos network heal”").waitFor();
  await screenshot(page, "timeline-compared");
  expect(await status.count()).toBe(0);
});

async function compareWithHeal(page: Page): Promise<void> {
  await page.getByText("What-if analysis").click();
  await page.getByLabel(/^Add a command at/).fill("chaos network heal");
  await page.getByRole("button", { name: "Compare with baseline" }).click();
}
