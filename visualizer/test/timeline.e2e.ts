import type { Page } from "playwright-core";
import { expect } from "vitest";
import { waitForView, screenshot, soakTest, test } from "./browser";
import { callApi, sandboxAt } from "./server";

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

soakTest("a trainee finds their own command in the runbook and the timeline", async ({ open }) => {
  const order = { drill: "future-timestamps", seed: 945544567, step: "15s" };
  const { id, token } = await callApi<{ id: string; token: string }>(
    "/api/course/attempts",
    "",
    order,
  );
  const type = (line: string) =>
    callApi(`/api/sandboxes/${id}/shell`, token, { line, session: "s" });
  const query = "promql 'abs(node_time_seconds - timestamp(node_time_seconds)) > 0.1'";
  const restart = "ssh store-2 sudo systemctl restart ntp";
  for (const line of ["wait", query, restart]) {
    await type(line);
  }

  const workspace = await open(`/sandboxes/${id}/drill`, { token });
  await workspace.getByRole("button", { name: "Open runbook" }).first().click();
  const check = workspace.getByRole("listitem").filter({ hasText: "Identify the node" });
  await check.getByRole("button", { name: "Run again" }).waitFor();
  expect(await check.innerText()).toContain(query);
  expect(await check.innerText()).not.toContain("✓");
  await screenshot(workspace, "runbook-done");

  const timeline = await open(`/sandboxes/${id}/timeline`, { token });
  await timeline.getByRole("button", { name: restart }).waitFor();
  expect(await timeline.locator("main").innerText()).not.toContain("chaos");
  await screenshot(timeline, "timeline-typed");

  await type("finish");
  await workspace.getByText("Time to resolve").first().waitFor();
  expect(await workspace.locator("dt", { hasText: "Time to mitigate" }).count()).toBe(0);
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
