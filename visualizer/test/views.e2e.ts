import type { Page } from "playwright-core";
import { beforeAll, describe, expect } from "vitest";
import type { Schema } from "../src/api/client";
import { VIEWS } from "../src/app/views";
import { quantity } from "../src/base/quantity";
import { a11yViolations, waitForView, screenshot, SOAK, soakTest, test } from "./browser";
import { callApi, type CreatedSandbox, runTo, sandboxAt } from "./server";

/** All four faults are active at this time. */
const CRISIS_SECONDS = 300;

let crisis: CreatedSandbox;
let commands: string[];
/** On call is a participant, who is not asked to join. */
let seats: CreatedSandbox["tokens"];

beforeAll(async () => {
  crisis = await sandboxAt("truth-crisis", CRISIS_SECONDS, true);
  const { faults } = await callApi<{ faults: { command: string }[] }>(
    `/api/sandboxes/${crisis.id}/faults`,
    crisis.tokens.trainer,
  );
  commands = faults.map((fault) => fault.command);
  const { token } = await callApi<{ token: string }>(
    `/api/sandboxes/${crisis.id}/drill/participants`,
    crisis.tokens.onCall,
    { name: "ada" },
  );
  seats = { ...crisis.tokens, onCall: token };
});

describe.each(VIEWS)("$title", ({ name }) => {
  const path = () => `/sandboxes/${crisis.id}/${name}`;

  soakTest.for(["trainer", "onCall"] as const)("is accessible: %s", async (role, { open }) => {
    const page = await open(path(), { token: seats[role] });
    await waitForView(page);
    await screenshot(page, `${name}-${role}-light`);
    expect(await a11yViolations(page)).toEqual([]);

    await page.emulateMedia({ colorScheme: "dark" });
    await screenshot(page, `${name}-${role}-dark`);
    expect(await a11yViolations(page, "color-contrast")).toEqual([]);
  });
});

/** A page load takes most of a test's time, so only the soak profile loads each view separately. */
const TOURS = SOAK
  ? VIEWS.map((first) => ({ title: first.title, first, others: [] }))
  : [{ title: "All views", first: VIEWS[0], others: VIEWS.slice(1) }];

describe.each(TOURS)("$title", ({ first, others }) => {
  const path = () => `/sandboxes/${crisis.id}/${first.name}`;

  async function inEachView(page: Page, check: (name: string) => Promise<void>): Promise<void> {
    await waitForView(page);
    await check(first.name);
    for (const { name, title } of others) {
      const link = page
        .getByRole("navigation", { name: "Views" })
        .getByText(title, { exact: true });
      await link.click();
      await link.and(page.locator("[aria-current=page]")).waitFor();
      await waitForView(page);
      await check(name);
    }
  }

  soakTest("fits a phone", async ({ open }) => {
    const page = await open(path(), { width: 390, token: crisis.tokens.trainer });

    await inEachView(page, async (name) => {
      await screenshot(page, `${name}-phone`);
      const width = await page.evaluate(() => document.documentElement.scrollWidth);
      expect(width, name).toBeLessThanOrEqual(390);
    });
  });

  test("reveals no injected faults to the on-call role", async ({ open }) => {
    expect(commands).not.toEqual([]);
    const page = await open("/healthz");
    const responses: Promise<string>[] = [];
    page.on("response", (response) => {
      // Event streams never end; the server's tests cover their access control.
      if (response.headers()["content-type"] !== "text/event-stream") {
        responses.push(response.text().catch(() => ""));
      }
    });

    await page.goto(new URL(`${path()}#token=${seats.onCall}`, page.url()).href);

    await inEachView(page, async (name) => {
      const stored = await page.evaluate(() =>
        [localStorage, sessionStorage].flatMap((each) => Object.entries(each)).join("\n"),
      );
      const everything = [await page.content(), stored, ...(await Promise.all(responses))].join(
        "\n",
      );
      expect(everything, name).toContain(crisis.id);
      expect(everything, name).not.toContain(crisis.tokens.trainer);
      expect(
        commands.filter((command) => everything.includes(command)),
        name,
      ).toEqual([]);
    });
  });
});

/** Presses a button of the Cluster view, and returns the sentence on the new message. */
async function step(page: Page, button: string): Promise<string> {
  const sentence = page.getByRole("status", { name: "What happened" });
  const before = await sentence.innerText();
  await page.getByRole("button", { name: button }).click();
  await sentence.and(page.locator("[aria-busy=false]")).filter({ hasNotText: before }).waitFor();
  return sentence.innerText();
}

async function stepUntil(page: Page, last: RegExp): Promise<string[]> {
  const told: string[] = [];
  while (told.length < 20 && !last.test(told.at(-1) ?? "")) {
    told.push(await step(page, "Next message"));
  }
  return told;
}

test("a trainer steps through the election after a partition", async ({ open }) => {
  const created = await callApi<CreatedSandbox>("/api/sandboxes", "", {
    scenario: "plain-cluster",
    seed: 1,
    speed: 0,
  });
  const { id, tokens } = created;
  await runTo(created, 20);
  const command = "chaos network partition --nodes etcd-0,etcd-4";
  await callApi(`/api/sandboxes/${id}/commands`, tokens.trainer, { command });
  const page = await open(`/sandboxes/${id}/cluster`, { token: tokens.trainer });

  const minority = page.locator("tbody", { hasText: "2 of 5 voters" });
  expect(await minority.innerText()).toMatch(/etcd-0 leader.*3\.5\.17.*etcd-4/s);
  const told = await stepUntil(page, /becomes the leader/);
  expect(told.at(-1)).toContain("3 of 5, a majority");
  await page
    .getByText(/cast vote for etcd-\d at term 3/)
    .nth(1)
    .waitFor();
  expect(await step(page, "Previous message")).toBe(told.at(-2));
  await page.getByText("2 of 5 votes").waitFor();
  expect(await a11yViolations(page)).toEqual([]);

  await callApi(`/api/sandboxes/${id}/commands`, tokens.trainer, { command: "chaos network heal" });
  await page.getByText("5 of 5 voters").waitFor();
});

test("a trainer follows a write until a majority commits it", async ({ open }) => {
  const { id, tokens } = await sandboxAt("plain-cluster", 20);
  const page = await open(`/sandboxes/${id}/cluster`, { token: tokens.trainer });
  const request = page.waitForRequest(/\/steps\?/);
  await page.getByLabel("Messages to follow").selectOption("Writes");

  const told = await stepUntil(page, /majority/);

  expect((await request).url()).toContain("follow=writes");
  expect(told.at(-1)).toMatch(/3 of 5.*commit/);
  const rowWith = (end: string) => page.locator(`tr:has([data-arrow=${end}])`).innerText();
  expect(await rowWith("tail")).toContain("follower");
  expect(await rowWith("head")).toContain("leader");
});

test("on-call sees why one side can write, but no messages", async ({ open }) => {
  const page = await open(`/sandboxes/${crisis.id}/cluster?at=200`, {
    token: crisis.tokens.onCall,
  });

  await page.getByText("3 of 5 voters: a majority").waitFor();
  await page.getByText("2 of 5 voters: fewer than the 3 needed").waitFor();
  expect(await page.getByRole("button", { name: "Next message" }).count()).toBe(0);
});

test("a trainer injects and clears faults with the preset buttons", async ({ open }) => {
  const { id, tokens } = await sandboxAt("plain-cluster", 10);
  const page = await open(`/sandboxes/${id}/cluster`, { token: tokens.trainer });
  await waitForView(page);
  const panel = page.locator("section", {
    has: page.getByRole("heading", { name: "Inject a fault" }),
  });
  await panel.getByRole("button", { name: "one member is down" }).waitFor();
  const presets = await panel.locator("button[title]:visible").all();
  expect(presets.length).toBeGreaterThan(1);

  for (const preset of presets) {
    await preset.click();
    const command = (await preset.getAttribute("title")) ?? "";
    await panel.getByRole("status").getByText(command, { exact: true }).waitFor();
    expect(await panel.getByRole("status").textContent()).not.toContain("rejected");
  }

  const { faults } = await callApi<{ faults: { to: number | null }[] }>(
    `/api/sandboxes/${id}/faults`,
    tokens.trainer,
  );
  expect(faults.length).toBeGreaterThanOrEqual(presets.length - 1);
  expect(faults.filter(({ to }) => to === null)).toEqual([]);
});

test("dashboard charts have axes with units, and show values on hover and by keyboard", async ({
  open,
}) => {
  const page = await open(`/sandboxes/${crisis.id}/truth`, { token: crisis.tokens.onCall });
  const chart = page.locator("#truth-confidence-score figure");
  const labels = (axis: string) => chart.locator(`[data-axis=${axis}] span`).allInnerTexts();
  const { panels } = await callApi<Schema<"Dashboard">>(
    `/api/sandboxes/${crisis.id}/dashboards/truth-health?at=90`,
    crisis.tokens.onCall,
  );
  const score = quantity(panels.at(-1)?.rows[0]?.figures[0]?.value ?? null, "share");

  await chart.getByText("2:00").waitFor();
  expect(await labels("time")).toEqual(expect.arrayContaining(["0:00", "2:00", "4:00"]));
  expect(await labels("value")).toEqual(["0 %", "50 %", "100 %"]);

  const box = await chart.getByRole("img").boundingBox();
  await chart.getByRole("img").hover({ position: { x: 0.3 * (box?.width ?? 0), y: 10 } });
  expect(await chart.getByRole("tooltip").innerText()).toBe(`${score} at 1:30`);
  await chart.getByRole("img").press("ArrowLeft");
  await chart.getByRole("tooltip").getByText("at 1:15").waitFor();
  expect(new URL(page.url()).searchParams.has("at")).toBe(false);
  await page.mouse.move(0, 0);
  await chart.getByRole("tooltip").waitFor({ state: "detached" });
});

soakTest("the clock heatmap has a time axis and hover values", async ({ open }) => {
  const page = await open(`/sandboxes/${crisis.id}/time`, { token: crisis.tokens.onCall });
  const heatmap = page.getByRole("figure", { name: "Clock offsets by node" });
  await heatmap.locator("[data-axis=time]").getByText("2:00").waitFor();

  await heatmap.getByRole("img").hover();

  await expect.poll(() => heatmap.locator("figcaption").innerText()).toMatch(/ at 2:30: .*\d/);
});

test("panel help belongs to the server's panels", async () => {
  const titles = async (name: string) => {
    const path = `/api/sandboxes/${crisis.id}/dashboards/${name}`;
    const { panels } = await callApi<Schema<"Dashboard">>(path, crisis.tokens.onCall);
    return panels.map(({ title }) => title);
  };
  const about = (...topics: string[]) =>
    topics.map((topic): unknown => expect.stringContaining(topic));

  expect(await titles("truth-health")).toEqual(
    about("Quorum", "Lag", "Fork", "Byzantine", "Conflict", "Version", "Confidence"),
  );
  expect(await titles("truth-audit")).toEqual(about("partition", "version", "stale", "backlog"));
  expect(await titles("standup")).toEqual(about("skew", "retry", "writes"));
  expect(await titles("pillars")).toEqual(about("Clock", "Message", "Order", "Timeout"));
});

test("the service graph and the SLO dashboard show a retry storm", async ({ open }) => {
  const { id, tokens } = await sandboxAt("retry-storm", 115, true);
  const page = await open(`/sandboxes/${id}/cluster`, { token: tokens.onCall });

  await page.getByText(/calls database: .*100 %/).waitFor();
  await page.getByRole("button", { name: /^database/ }).click();
  expect(await page.getByLabel("Selected node").inputValue()).toBe("database-0");

  await page.getByRole("navigation", { name: "Views" }).getByText("Dashboards").click();
  await page.getByRole("combobox", { name: "Dashboard" }).selectOption("SLO");
  await page.getByText("longer than the data: 5m, 1h, 6h").first().waitFor();
});

soakTest.for(["truth-crisis", "replica-lag-injection", "kubernetes/shop-on-kubernetes", "shop"])(
  "every example of Explore has a result in %s",
  async (scenario, { open }) => {
    const { id, tokens } = await sandboxAt(scenario, 100);
    const page = await open(`/sandboxes/${id}/explore`, { token: tokens.trainer });
    await page.getByText("Available pods by deployment").waitFor();
    await screenshot(page, `examples-${scenario.replace("/", "-")}`);

    for (const example of await page.locator("main li code").all()) {
      const query = encodeURIComponent((await example.getAttribute("title")) ?? "");
      const { data } = await callApi<{ data: { result: unknown[] } }>(
        `/api/sandboxes/${id}/prometheus-virtual/api/v1/query?query=${query}`,
        tokens.trainer,
      );
      expect.soft(data.result, decodeURIComponent(query)).not.toEqual([]);
    }
  },
);
