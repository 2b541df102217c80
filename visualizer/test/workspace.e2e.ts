import type { Page } from "playwright-core";
import { beforeAll, expect } from "vitest";
import { VIEWS } from "../src/app/views";
import {
  a11yViolations,
  type Open,
  screenshot,
  SOAK,
  soakTest,
  test,
  waitForView,
} from "./browser";
import { clipped, cutLabels } from "./clipping";
import { callApi, type CreatedSandbox, runTo, sandboxAt } from "./server";
import { enter, focusTerminal, screen } from "./terminal";

const SCREENS = [
  { width: 1440, height: 900 },
  { width: 1024, height: 768 },
];

let shop: CreatedSandbox;

beforeAll(async () => {
  shop = await sandboxAt("kubernetes/shop-on-kubernetes", 45);
});

const button = (page: Page, name: string | RegExp) =>
  page.getByRole("button", { name, exact: true });
const tab = (page: Page, name: string) => page.getByRole("tab", { name });
const box = (page: Page, name: string) =>
  page.getByRole("region", { name: "Service graph" }).getByRole("button", { name });

/** Checks what is on the screen at both sizes, and in a soak run in both themes. */
async function inspect(page: Page, name: string, withAxe = true): Promise<void> {
  await waitForView(page);
  for (const colorScheme of SOAK ? (["dark", "light"] as const) : (["light"] as const)) {
    await page.emulateMedia({ colorScheme });
    for (const size of SCREENS.toReversed()) {
      await page.setViewportSize(size);
      const about = `${name}-${size.width}-${colorScheme}`;
      await page.evaluate(() => new Promise(requestAnimationFrame));
      // Panes adapt a few frames after their size changes.
      await expect.poll(() => clipped(page), { message: about, timeout: 10_000 }).toEqual([]);
      await screenshot(page, about);
    }
    if (withAxe || SOAK) {
      expect.soft(await a11yViolations(page), name).toEqual([]);
    }
  }
}

/** Visits the views after the workspace by their keys. */
async function tour(page: Page, role: string, isRestricted: boolean): Promise<void> {
  for (const [i, { name }] of VIEWS.slice(1).entries()) {
    await page.locator("main").press(String(i + 2));
    await page.waitForURL(`**/${name}*`);
    // Trainers see the same markup and more.
    await inspect(page, `shop-${role}-${name}`, !isRestricted);
    if (isRestricted) {
      expect(await page.locator("main").innerText(), name).not.toMatch(
        /HOSTPATH|\{\{|with warnings|sampled|What-if|chaos |Clock offset/,
      );
    }
  }
}

async function pagedTrainee(open: Open): Promise<Page> {
  const order = { drill: "sporadic-errors", seed: 1 };
  const { id, token } = await callApi<{ id: string; token: string }>(
    "/api/course/attempts",
    "",
    order,
  );
  const page = await open(`/sandboxes/${id}`, { token, width: 1440 });
  await button(page, "Skip ahead").dblclick();
  await button(page, "Acknowledge").first().waitFor();
  return page;
}

test("a trainee works a shop drill in views that fit and give nothing away", async ({ open }) => {
  const page = await pagedTrainee(open);
  const chart = page.getByRole("group", { name: "Chart of ErrorBudgetBurn" });
  await chart.getByText("fires if").first().waitFor();
  await inspect(page, "shop-trainee-workspace");
  expect(await cutLabels(page)).toEqual([]);
  // The page has added its chart, titled in words, to those of the users.
  await expect
    .poll(() => page.getByRole("group", { name: "Charts" }).getByRole("link").allInnerTexts())
    .toEqual([
      "Error budget burn",
      "Request rate of ingress",
      "Errors of ingress",
      "p99 latency of ingress",
    ]);
  await button(page, "Acknowledge").first().click();
  await page.getByText("acknowledged by").waitFor();
  // The second click has queued no second wait, so the last row is a prompt.
  await expect.poll(async () => (await screen(page).innerText()).trim()).toMatch(/\$$/);
  expect(await screen(page).innerText()).not.toContain("wait: ");

  await button(page, "Open runbook").first().click();
  await button(page, "Run").first().click();
  await page
    .getByText(/^, done$/)
    .first()
    .waitFor();
  await page.getByText("Callers inherit errors").waitFor();
  await inspect(page, "shop-trainee-runbook", false);
  await button(page, "Open bad-change").click();
  await button(page, "kubectl rollout undo deployment/$SERVICE").waitFor();
  await screenshot(page, "shop-trainee-branch");
  await button(page, "Back to shop-triage").click();
  await page.getByText("continues in bad-change", { exact: true }).waitFor();
  await focusTerminal(page);
  await enter(page, "runbook pod-quota", "$QUOTA");
  await button(page, "Back to shop-triage").waitFor();

  await box(page, "orders").click();
  expect(new URL(page.url()).search).toBe("?service=orders");
  await page.getByRole("figure", { name: "Errors of orders" }).waitFor();
  for (const [name, content] of [
    ["Pods", /^orders-/],
    ["Changes", /^revision \d/],
    ["Logs", /^orders-/],
  ] as const) {
    await tab(page, name).click();
    const panel = page.getByRole("tabpanel", { name });
    await panel.getByText(content).first().waitFor();
    await expect.poll(() => panel.getByText(/^cart(-|$)/).count()).toBe(0);
    await inspect(page, `shop-trainee-${name.toLowerCase()}`, false);
  }
  await button(page, /^trace_id=/)
    .first()
    .click();
  await button(page, "All traces").waitFor();
  await inspect(page, "shop-trainee-trace", false);
  await button(page, "Clear the filter orders").click();
  expect(new URL(page.url()).search).toMatch(/^\?trace=\w+$/);

  await tour(page, "trainee", true);
  await page.getByRole("link", { name: "Dashboards" }).click();
  const list = await page.getByRole("combobox", { name: "Dashboard" }).innerText();
  expect(list).toContain("Services");
  expect(list).not.toMatch(/Truth|Time/);
});

soakTest(
  "Finish waits for a running command, then shows the score and all views",
  async ({ open }) => {
    const page = await pagedTrainee(open);
    const workspace = page.url();
    await page.goto(workspace.replace(/drill$/, "time"));
    await page.getByText("The Time dashboard opens after the drill").waitFor();
    await page.getByRole("link", { name: "Workspace" }).click();

    await focusTerminal(page);
    await enter(page, "echo asleep; sleep 10", /^asleep/);
    await button(page, "Finish…").click();
    await button(page, "Finish").click();
    await screen(page).getByText("Waiting for the running command").waitFor();

    await page.getByText("Time to resolve").waitFor();
    await inspect(page, "shop-trainee-score");
    await page.getByRole("link", { name: "Dashboards" }).click();
    await page.getByRole("combobox", { name: "Dashboard" }).selectOption("Time");
    await page.getByRole("heading", { name: "Clock Skew Heatmap" }).waitFor();
  },
);

test("a trainer's shop has the faults of its services, and every view fits", async ({ open }) => {
  const page = await open(`/sandboxes/${shop.id}`, { token: shop.tokens.trainer });
  await box(page, "web").click();
  await page.locator("button[title*='--service web']:visible").first().waitFor();
  await inspect(page, "shop-trainer-workspace");

  // The check itself must be able to fail.
  await focusTerminal(page);
  const restore = await page.evaluateHandle(() => {
    const sheet = new CSSStyleSheet();
    sheet.replaceSync(`.xterm-screen, [aria-label="Service graph"] ul { width: 3000px !important }
      main > * { min-width: 2000px } h2 { width: 20px; overflow: hidden }`);
    document.adoptedStyleSheets = [sheet];
    return sheet;
  });
  expect(await clipped(page)).toEqual(
    expect.arrayContaining([
      "main scrolls sideways",
      "map exceeds its pane",
      "xterm-screen exceeds its pane",
      "cut off: Charts",
    ]),
  );
  await restore.evaluate((sheet) => {
    sheet.disabled = true;
  });

  await tour(page, "trainer", false);
});

soakTest("the workspace fits a phone", async ({ open }) => {
  const page = await open(`/sandboxes/${shop.id}`, { token: shop.tokens.trainer, width: 390 });
  await box(page, "web").waitFor();
  await screenshot(page, "shop-phone");
  expect(await page.locator("main").evaluate((main) => main.scrollWidth)).toBeLessThanOrEqual(390);
});

test("charts are tall, and markers and terms explain themselves", async ({ open }) => {
  const created = await sandboxAt("kubernetes/shop-on-kubernetes", 20);
  const line = "kubectl set env deployment/orders LOG_LEVEL=debug";
  await callApi(`/api/sandboxes/${created.id}/shell`, created.tokens.trainer, { line });
  await runTo(created, 90);
  const page = await open(`/sandboxes/${created.id}/services`, { width: 1440 });
  const chart = page.getByRole("figure", { name: "Services: errors" });

  await chart
    .getByRole("button", { name: /^Changes at/ })
    .first()
    .hover();
  await page.getByRole("tooltip", { name: "orders configuration" }).waitFor();
  expect((await chart.locator(".u-over").boundingBox())?.height).toBeGreaterThan(180);

  await button(page, "p99").first().focus();
  const meaning = page.getByRole("tooltip", { name: "99th percentile" });
  await meaning.waitFor();
  await screenshot(page, "shop-markers");
  await page.keyboard.press("Escape");
  await meaning.waitFor({ state: "hidden" });
});

soakTest("a map of fifty services fits, and zooms in", async ({ open }) => {
  const graph = Array.from({ length: 50 }, (_, i) => {
    const callees = [1, 2, 3, 4].map((k) => 4 * i + k).filter((k) => k < 50);
    const calls = [...callees, ...(i > 0 && i < 5 ? [49 - i] : [])].map((k) => `service-${k}`);
    return { name: `service-${i}`, endpoints: [{ name: "GET /", calls }] };
  });
  const nodes = graph.map(({ name }) => ({ role: "service", service: name }));
  const scenario = {
    name: "fifty",
    duration: "5m",
    topology: { nodes: [...nodes, { role: "client" }] },
    services: { graph },
    workloads: [{ name: "users", target: "services", open: { rate: "2/s" } }],
    timeline: [{ at: "5s", fault: "chaos node crash --nodes service-30-0" }],
  };
  const { id, tokens } = await sandboxAt(scenario, 45);
  const page = await open(`/sandboxes/${id}/cluster`, { token: tokens.trainer });
  await box(page, "service-49").waitFor();
  await inspect(page, "fifty-cluster");

  await page.getByRole("link", { name: "Workspace" }).click();
  await page.getByRole("figure", { name: "Rate of service-0" }).waitFor();
  await inspect(page, "fifty-workspace");
  const border = page.getByRole("separator", { name: "Width of the tabs" });
  await border.press("Home");
  await inspect(page, "fifty-enlarged");
  await border.dblclick();
  await button(page, "Zoom in").click();
  await box(page, "service-49").click();
  expect((await box(page, "service-49").boundingBox())?.height).toBe(22);
});
