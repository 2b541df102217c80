import type { Page } from "playwright-core";
import { expect } from "vitest";
import type { ApiResponse, Schema } from "../src/api/client";
import { a11yViolations, waitForView, screenshot, soakTest, test } from "./browser";
import { callApi, type CreatedSandbox, sandboxAt, SERVER } from "./server";

const HOSTED = { hosted: true, state: "paused", speed: 1 };

test("the home page shows four jobs and the sandboxes, and links to all scenarios", async ({
  open,
}) => {
  const { id } = await sandboxAt("message-loss", 0);
  const { scenarios } = await callApi<ApiResponse<"/api/scenarios">>("/api/scenarios");
  const page = await open("/");
  await page.locator(`a[href*="${id}"]`).waitFor();

  expect(await page.locator("main h2").allInnerTexts()).toEqual([
    "Validate alerts",
    "Train on-call engineers",
    "Replay an incident",
    "Control over HTTP",
    "Sandboxes",
  ]);
  const lesson = page.getByRole("region", { name: "Next lesson" }).getByRole("link");
  expect(await lesson.getAttribute("href")).toMatch(/course\?lesson=\w/);

  await page.getByRole("link", { name: `Browse all ${scenarios.length} scenarios` }).click();
  await page.getByLabel("Search scenarios").waitFor();
  expect(await page.getByRole("button", { name: /^Start / }).count()).toBe(scenarios.length);
});

test("the home page plays the first run of the README", async ({ open }) => {
  const page = await open("/");

  await page.getByRole("button", { name: "Watch a partition and a wrong clock" }).click();

  await page.getByRole("complementary", { name: "Steps" }).getByText("A partition cuts").waitFor();
  await page.getByRole("group", { name: "Picture" }).getByText("Partition").waitFor();
  expect(await page.title()).toContain("partition-and-skew");
});

soakTest(
  "the API reference lists every operation, with its tokens and responses",
  async ({ open }) => {
    const { paths } = await callApi<{ paths: Record<string, object> }>("/openapi.json");
    const methods = Object.values(paths).flatMap((path) => Object.keys(path));
    const page = await open("/docs");
    const group = (name: string) => page.locator(`.opblock-tag[data-tag="${name}"]`);

    await group("Sandboxes").click();
    await page.getByText("List scenarios", { exact: true }).click();

    await page.getByText("Token: server").waitFor();
    await page.getByText("The name and metadata of each scenario.").waitFor();
    await group("Sandboxes").click();
    let listed = 0;
    for (const each of await page.locator(".opblock-tag-section").all()) {
      await each.locator(".opblock-tag").click();
      await each.locator(".opblock").first().waitFor();
      listed += await each.locator(".opblock").count();
      await each.locator(".opblock-tag").click();
    }
    expect(listed).toBe(methods.filter((method) => method !== "parameters").length);
  },
);

test("a hosted practice drill starts paused, with a trainee link", async ({ open }) => {
  const page = await open("/");

  await page.getByRole("combobox", { name: "Drill" }).selectOption("drills/split-brain");
  await page.getByRole("button", { name: "Host a drill", exact: true }).click();

  expect(await opened(page, "drill")).toMatchObject(HOSTED);
  expect(await page.getByLabel("Trainee link").inputValue()).toContain("#token=");
  await expect.poll(() => page.title()).toContain("Game day");
});

test("the home page hosts the first drill of level 1 by default", async ({ open }) => {
  const page = await open("/");

  await page.getByRole("button", { name: "Host a drill", exact: true }).click();

  expect(await opened(page, "drill")).toMatchObject(HOSTED);
  await expect.poll(() => page.title()).toContain("Checkouts fail");
  await page.getByText("Trainee link.").waitFor();
  expect(await page.getByLabel("Trainee link").inputValue()).toContain("#token=");
});

soakTest.for([
  ["/course", "Host this drill"],
  ["/", "Host a drill: "],
] as const)("%s has the button %s", async ([path, name], { open }) => {
  const page = await open(path);

  await page.getByRole("button", { name }).click();

  expect(await opened(page, "drill")).toMatchObject(HOSTED);
  await page.getByText("Nobody has joined.").waitFor();
});

soakTest("solo practice starts a self-paced drill in the on-call role", async ({ open }) => {
  const page = await open("/");

  await page.getByRole("combobox", { name: "Drill" }).selectOption("truth-crisis");
  await page.getByRole("button", { name: "Practice solo" }).click();

  expect(await opened(page, "drill")).toMatchObject({ state: "running", speed: 1 });
  await page.getByText("on call", { exact: true }).waitFor();
  await page.getByRole("button", { name: "Skip ahead" }).waitFor();
});

soakTest("the selected incident opens on its timeline", async ({ open }) => {
  const page = await open("/");

  await page.getByRole("combobox", { name: "Incident" }).selectOption("incidents/gitlab-2017");
  await page.getByRole("button", { name: "Replay incident" }).click();

  expect((await opened(page, "timeline")).scenario).toContain("gitlab-2017");
});

soakTest("the example request and every link work", async ({ open }) => {
  const page = await open("/");
  const command = await page.locator("pre").innerText();
  const [, url, body = ""] = /^curl (\S+).*-d '(.*)'$/s.exec(command) ?? [];

  expect(url).toBe(`${SERVER}/api/sandboxes`);
  const { id } = await callApi<CreatedSandbox>("/api/sandboxes", "", JSON.parse(body));
  expect((await fetch(`${SERVER}/api/sandboxes/${id}`, { method: "DELETE" })).ok).toBe(true);
  for (const link of await page.getByRole("region").getByRole("link").all()) {
    const href = (await link.getAttribute("href")) ?? "";
    expect((await fetch(new URL(href, SERVER))).status, href).toBe(200);
  }
  await page.getByRole("link", { name: "History" }).click();
  await page.getByRole("button", { name: "Evaluate", exact: true }).waitFor();
});

soakTest.for([
  ["Watch alerts fire", "alerts"],
  ["Create sandbox", "drill"],
] as const)("%s opens the %s view", async ([name, view], { open }) => {
  const page = await open("/");

  await page.getByRole("button", { name }).click();

  expect(await opened(page, view)).toMatchObject({ scenario: "truth-crisis", state: "running" });
});

soakTest("the four jobs lead to every page, at its former address", async ({ open }) => {
  const page = await open("/");
  const jobs = page.getByRole("navigation", { name: "Main" }).getByRole("link");
  const pages = page.getByRole("navigation", { name: "Pages" }).getByRole("link");
  const visited: string[] = [];
  await waitForView(page);

  for (const job of await jobs.all()) {
    await job.click();
    await job.and(page.locator("[aria-current]")).waitFor();
    for (const link of (await pages.count()) > 0 ? await pages.all() : [job]) {
      await link.click();
      await link.and(page.locator("[aria-current]")).waitFor();
      visited.push(`${await job.innerText()} ${new URL(page.url()).pathname}`);
    }
  }

  expect(visited).toEqual([
    "Training /course",
    "Training /team",
    "Alert validation /system",
    "Alert validation /rules",
    "Incident replay /incidents",
    "Scenarios /scenarios",
    "Scenarios /editor",
  ]);
  expect(await a11yViolations(page)).toEqual([]);
});

soakTest("a sweep link from an earlier release keeps its scenario", async ({ open }) => {
  const page = await open("/?sweep=new&scenario=message-loss");

  expect(await page.getByRole("combobox", { name: "Scenario" }).inputValue()).toBe("message-loss");
});

soakTest("the home page is accessible in both themes and fits a phone", async ({ open }) => {
  const page = await open("/");
  await waitForView(page);
  await screenshot(page, "home-light");
  expect(await a11yViolations(page)).toEqual([]);
  await page.emulateMedia({ colorScheme: "dark" });
  await screenshot(page, "home-dark");
  expect(await a11yViolations(page, "color-contrast")).toEqual([]);

  await page.setViewportSize({ width: 390, height: 800 });
  await screenshot(page, "home-phone");
  expect(await page.locator("main").evaluate((main) => main.scrollWidth)).toBeLessThanOrEqual(390);
});

/** Waits for a sandbox view to open and returns the sandbox's state. */
async function opened(page: Page, view: string): Promise<Schema<"Sandbox">> {
  await page.waitForURL(`**/sandboxes/*/${view}`);
  return callApi(`/api/sandboxes/${/sandboxes\/(\w+)/.exec(page.url())?.[1] ?? ""}`);
}
