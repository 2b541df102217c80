import type { Page } from "playwright-core";
import { beforeAll, expect } from "vitest";
import { a11yViolations, waitForView, screenshot, SOAK, soakTest, test } from "./browser";
import { clipped } from "./clipping";
import { callApi, type CreatedSandbox, runTo, sandboxAt } from "./server";

const SCENARIO = `
name: dashboards
duration: 10m
topology: { nodes: [{ role: etcd, count: 3 }] }
timeline:
  - { at: 60s, fault: 'chaos node crash --nodes etcd-2' }
`;

const UP = 'up{job="etcd", instance=~"$instance"}';
const MARKUP = "<img src=x onerror=alert(1)>";

const panel = (type: string, title: string, expr: string, x: number, y: number, rest = {}) => ({
  type,
  title,
  gridPos: { x, y, w: 8, h: 5 },
  targets: [{ expr, legendFormat: "{{instance}}" }],
  ...rest,
});

const DASHBOARD = {
  title: "Members",
  templating: {
    list: [
      {
        name: "instance",
        type: "query",
        query: 'label_values(up{job="etcd"}, instance)',
        includeAll: true,
      },
    ],
  },
  panels: [
    panel("stat", "Members up", `sum(${UP})`, 0, 0),
    panel("graph", "History", UP, 8, 0),
    panel("table", "Table", "", 16, 0, { targets: [{ expr: UP, format: "table", instant: true }] }),
    panel("gauge", "Missing", "raid_disks", 0, 5),
    panel("bargauge", "Unmatched", 'up{job="etdc"}', 8, 5),
    panel("piechart", MARKUP, "up", 16, 5),
    panel("gauge", "Gauge", `avg(${UP})`, 0, 10, {
      fieldConfig: { defaults: { unit: "percentunit" } },
    }),
    panel("bargauge", "Bars", UP, 8, 10),
    {
      type: "text",
      gridPos: { x: 0, y: 15, w: 24, h: 30 },
      options: { content: `**Notes** ${MARKUP}` },
    },
    panel("stat", "Far below", "vector(41)", 0, 45),
    {
      type: "row",
      title: "Closed",
      collapsed: true,
      gridPos: { y: 50 },
      panels: [panel("stat", "Inner", "vector(42)", 0, 51)],
    },
  ],
};

let drill: CreatedSandbox;

beforeAll(async () => {
  drill = await callApi<CreatedSandbox>("/api/sandboxes", "", {
    scenario: SCENARIO,
    speed: 0,
    drill: true,
  });
  await runTo(drill, 120);
});

const path = () => `/sandboxes/${drill.id}/dashboards`;
const box = (page: Page, name: string) => page.getByRole("article", { name, exact: true });

async function upload(page: Page): Promise<void> {
  await page.getByRole("button", { name: "Open JSON" }).click();
  const buffer = Buffer.from(JSON.stringify({ dashboard: DASHBOARD }));
  await page
    .getByLabel("Dashboard file")
    .setInputFiles({ name: "members.json", mimeType: "application/json", buffer });
  await box(page, "Members up").waitFor();
  await waitForView(page);
}

test("a trainee opens a dashboard that follows variables and the time cursor", async ({ open }) => {
  const page = await open(path(), { token: drill.tokens.onCall });
  const members = box(page, "Members up").locator("b");
  await upload(page);

  expect(await members.innerText()).toBe("2");
  expect(await box(page, "History").getByRole("listitem").count()).toBe(3);
  expect(await box(page, "Table").getByRole("row").count()).toBe(4);
  expect(await box(page, "Gauge").innerText()).toContain("66.7%");
  expect(await box(page, "Missing").innerText()).toContain("unknown metric raid_disks");
  expect(await box(page, "Unmatched").innerText()).toContain('no series of up matches job="etdc"');
  expect(await box(page, MARKUP).innerText()).toContain('"piechart" is not supported');
  expect(await page.locator("main img").count()).toBe(0);
  await box(page, "History").getByRole("img").hover();
  expect(await page.getByRole("tooltip").innerText()).toMatch(/^\d:\d\d\s+etcd-0:2379\s+1/);
  await page.mouse.move(0, 0);
  await screenshot(page, "dashboards-own");
  if (SOAK) {
    expect(await a11yViolations(page)).toEqual([]);
    await page.emulateMedia({ colorScheme: "dark" });
    expect(await a11yViolations(page, "color-contrast")).toEqual([]);
  }

  await page.getByRole("combobox", { name: "instance" }).click();
  await page.getByRole("option", { name: /^etcd-2/ }).click();
  await expect.poll(() => members.innerText()).toBe("0");

  await page.goto(new URL(`${path()}?at=45`, page.url()).href);
  expect(await members.innerText()).toBe("1");
});

soakTest("a panel that waits for new data fades its chart, but not its text", async ({ open }) => {
  const page = await open(path(), { token: drill.tokens.onCall });
  await upload(page);
  const chartStyle = () =>
    box(page, "History")
      .locator("canvas")
      .evaluate((canvas) => {
        const { opacity, transitionDelay } = getComputedStyle(canvas);
        return { opacity, transitionDelay };
      });

  await page.route("**/query_range*", () => undefined); // never answers
  await page.getByRole("combobox", { name: "instance" }).click();
  await page.getByRole("option", { name: /^etcd-2/ }).click();

  // The tests prefer reduced motion, which must not remove the delay.
  await expect
    .poll(chartStyle, { timeout: 10_000 })
    .toEqual({ opacity: "0.5", transitionDelay: "0.6s" });
  expect(await a11yViolations(page, "color-contrast")).toEqual([]);
});

soakTest("panels query only once they are on screen", async ({ open }) => {
  const page = await open(path(), { token: drill.tokens.onCall });
  const queries: (string | null)[] = [];
  page.on("request", (request) =>
    queries.push(new URLSearchParams(request.postData() ?? "").get("query")),
  );
  await upload(page);
  expect(queries).toContain("raid_disks");
  expect(queries.filter((query) => query?.startsWith("vector(4"))).toEqual([]);

  await page.getByRole("button", { name: "Closed" }).click();
  await box(page, "Inner").scrollIntoViewIfNeeded();

  await box(page, "Far below").getByText("41", { exact: true }).waitFor();
  await box(page, "Inner").getByText("42", { exact: true }).waitFor();
});

soakTest("pasted JSON is checked, and a dropped dashboard can be removed", async ({ open }) => {
  const page = await open(path(), { token: drill.tokens.trainer });
  await page.getByRole("button", { name: "Open JSON" }).click();
  await page.getByLabel("Dashboard JSON").fill('{\n  "panels": [],\n}');
  await page.getByRole("button", { name: "Open", exact: true }).click();
  expect(await page.getByRole("dialog").getByRole("alert").innerText()).toContain(
    "line 3, column 1",
  );

  await page.evaluate((json) => {
    const dataTransfer = new DataTransfer();
    dataTransfer.items.add(new File([json], "members.json"));
    window.dispatchEvent(new DragEvent("drop", { dataTransfer }));
  }, JSON.stringify(DASHBOARD));
  await box(page, "Members up").waitFor();
  await page.getByRole("button", { name: "Remove" }).click();
  await page.reload();
  await waitForView(page);

  expect(await page.getByRole("option", { name: "Members" }).count()).toBe(0);
});

soakTest(
  "every panel of the built-in dashboards is supported and has valid queries",
  async ({ open }) => {
    const { dashboards } = await callApi<{ dashboards: { name: string }[] }>(
      `/api/sandboxes/${drill.id}/grafana-dashboards`,
      drill.tokens.onCall,
    );
    expect(dashboards).not.toEqual([]);
    for (const { name } of dashboards) {
      const page = await open(`${path()}?dashboard=${name}`, { token: drill.tokens.onCall });
      await page.setViewportSize({ width: 1280, height: 5000 });
      await page.getByRole("article").first().waitFor();
      await waitForView(page);
      expect(await page.locator("main").innerText()).not.toMatch(
        /not supported|Cannot show|invalid parameter/,
      );
      await page.close();
    }
  },
);

const picker = (page: Page) => page.getByRole("combobox", { name: "Dashboard" });

soakTest.for([
  ["plain-cluster", "etcd", ["Truth", "Time", "etcd", "Hosts"]],
  ["clock-desync", "skew/truth", ["Truth", "Time", "Hosts"]],
  ["replica-lag-injection", "mysql", ["Truth", "Time", "Hosts", "MySQL"]],
  ["truth-crisis", "skew/truth", ["Truth", "Time", "etcd", "Hosts"]],
  ["retry-storm", "skew/services", ["Services", "SLO", "Truth", "Time", "Hosts"]],
] as const)("%s opens on %s", async ([name, first, titles], { open }) => {
  const { id, tokens } = await sandboxAt(name, 100);
  const page = await open(`/sandboxes/${id}/dashboards`, { token: tokens.trainer });

  expect(await picker(page).inputValue()).toBe(first);
  expect(await picker(page).getByRole("option").allInnerTexts()).toEqual(titles);
});

soakTest.for([
  ["truth-crisis", ["Truth", "Time", "etcd"]],
  ["retry-storm", ["Services", "SLO"]],
] as const)("the dashboards of %s are accessible and fit", async ([name, titles], { open }) => {
  const { id, tokens } = await sandboxAt(name, 100);
  const page = await open(`/sandboxes/${id}/dashboards`, { token: tokens.trainer });

  for (const title of titles) {
    await picker(page).selectOption({ label: title });
    await inspect(page, `dashboard-${name}-${title}`);
  }
});

/** Checks a wide window in the dark theme, and a narrow one in the light theme. */
async function inspect(page: Page, name: string): Promise<void> {
  for (const [width, colorScheme] of [
    [1440, "dark"],
    [1024, "light"],
  ] as const) {
    await page.setViewportSize({ width, height: 800 });
    await page.emulateMedia({ colorScheme });
    await waitForView(page);
    expect.soft(await a11yViolations(page), name).toEqual([]);
    expect.soft(await clipped(page), name).toEqual([]);
    await screenshot(page, `${name}-${width}-${colorScheme}`);
  }
}

soakTest(
  "former addresses keep their time, and a selection stays in its sandbox",
  async ({ open }) => {
    const other = await sandboxAt("retry-storm", 30);
    const page = await open(`/sandboxes/${other.id}/services?dashboard=slo&at=20&compare=1h`);
    expect(await picker(page).inputValue()).toBe("skew/slo");
    expect(await page.getByLabel("Compare with").inputValue()).toBe("1h");
    expect(new URL(page.url()).searchParams.get("at")).toBe("20");

    await picker(page).selectOption("Hosts");
    await page.getByRole("link", { name: "Explore" }).click();
    await page.getByRole("link", { name: "Dashboards" }).click();
    expect(await picker(page).inputValue()).toBe("hosts");

    await page.goto(`${new URL(path(), page.url()).href}#token=${drill.tokens.onCall}`);
    expect(await picker(page).inputValue()).toBe("etcd");
    await page.goto(page.url().replace(/dashboards$/, "services"));
    await page.getByText("The Services dashboard does not apply to this scenario").waitFor();
  },
);
