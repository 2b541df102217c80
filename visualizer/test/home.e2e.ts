import type { Page } from "playwright-core";
import { expect } from "vitest";
import type { Schema } from "../src/api/client";
import { a11yViolations, waitForView, screenshot, soakTest, test } from "./browser";
import { callApi, type CreatedSandbox, sandboxAt, SERVER } from "./server";

const HOSTED = { hosted: true, state: "paused", speed: 1 };
const JARGON = /emerged|scripted|recorded|Take over|has ended/;

test("the home page has a picture, one main action, four jobs and the sandboxes", async ({
  open,
}) => {
  const { id } = await sandboxAt("message-loss", 0);
  const page = await open("/");
  await page.locator(`a[href*="${id}"]`).waitFor();
  const jobs = page.getByRole("navigation", { name: "Jobs" }).getByRole("link");

  expect(await page.locator("main h2").allInnerTexts()).toEqual([
    "Train on-call engineers",
    "Validate alerts",
    "Replay an incident",
    "Control over HTTP",
    "Sandboxes",
  ]);
  await page.getByRole("img", { name: /A partition cuts off one etcd server/ }).waitFor();
  await expect.poll(() => jobs.first().getAttribute("href")).toMatch(/course\?lesson=\w/);
  const controls = page.locator("main :is(a, button, select, summary):not(#running *):visible");
  expect(await controls.count()).toBe(8);
});

test("the demo tells each step, charts its effect, and ends with what was lost", async ({
  open,
}) => {
  const page = await open("/", { width: 1440 });
  const narration = page.getByRole("region", { name: "Narration" });
  const reading = (title: string) => page.locator("p", { hasText: title }).locator("b");

  await page.getByRole("button", { name: "Watch a partition and a wrong clock" }).click();
  await narration.getByText(/A partition(, an election| cuts off)/).waitFor();
  await page.getByRole("button", { name: "Skip to the end" }).click();

  await page.getByRole("heading", { name: "65 acknowledged writes were lost" }).waitFor();
  await page.getByRole("region", { name: "Why" }).getByText("The clock of store-1").waitFor();
  await page.getByRole("region", { name: "What users lost" }).getByText("65 of the").waitFor();
  await page.getByRole("region", { name: "What happened" }).getByText("A partition").waitFor();
  await page.getByRole("region", { name: "Who was paged" }).getByText("ClockSkewHigh").waitFor();
  expect(await a11yViolations(page)).toEqual([]);
  const sandbox = page.url().replace(/\/summary$/, "");

  await page.getByRole("link", { name: "See its diagram" }).click();
  await page.getByRole("region", { name: "Sequence diagram" }).waitFor();

  await page.goto(`${sandbox}?at=60`);
  await narration.getByText("some requests fail, but etcd loses no write").waitFor();
  expect(page.url()).toBe(`${sandbox}/drill?at=60`);
  expect(Number.parseFloat(await reading("Failed requests").innerText())).toBeGreaterThan(5);
  expect(await reading("Lost writes").innerText()).toBe("none found");

  await page.getByRole("button", { name: /newer writes get OK but are lost/ }).click();
  await narration.getByText("clock jumps five minutes ahead").waitFor();
  expect(await reading("Clock of store-1").innerText()).toBe("5m ahead");
  expect(await reading("Failed requests").innerText()).toBe("0 %");
  expect(Number(await reading("Lost writes").innerText())).toBeGreaterThan(0);
  await page.getByText("Known only to Skew's checker").waitFor();
  expect(await page.getByRole("complementary", { name: "Steps" }).innerText()).not.toMatch(JARGON);

  await page.goto(sandbox);
  await page.getByRole("region", { name: "Next step" }).getByText("A clock that loses").waitFor();
  await page.getByRole("button", { name: "Start the lesson" }).click();
  await page.getByText("Step 1 of").waitFor();
});

soakTest("a run without steps or losses also ends with its summary", async ({ open }) => {
  const created = await sandboxAt("partition-tolerance", 30);
  const page = await open(`/sandboxes/${created.id}`, { token: created.tokens.trainer });
  await waitForView(page);
  expect(await page.getByRole("link", { name: "Summary" }).count()).toBe(0);

  await callApi(`/api/sandboxes/${created.id}/clock`, created.tokens.trainer, { speed: 1e6 });

  await page.getByRole("heading", { name: /of requests failed/ }).waitFor();
  await page.getByText(/Lost writes: 0 of the/).waitFor();
  expect(await page.getByRole("region", { name: "Why" }).count()).toBe(0);
  await page.getByRole("button", { name: "Start the lesson" }).waitFor();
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

test("the course hosts its first drill", async ({ open }) => {
  const page = await open("/course?drill=checkout-errors");

  await page.getByRole("button", { name: "Host this drill" }).click();

  expect(await opened(page, "drill")).toMatchObject(HOSTED);
  await expect.poll(() => page.title()).toContain("Checkouts fail");
  await page.getByText("Nobody has joined.").waitFor();
  expect(await page.getByLabel("Trainee link").inputValue()).toContain("#token=");
});

soakTest("the example request and every link work", async ({ open }) => {
  const page = await open("/");
  await page.getByText("Example request").click();
  const command = await page.locator("pre").innerText();
  const [, url, body = ""] = /^curl (\S+).*-d '(.*)'$/s.exec(command) ?? [];

  expect(url).toBe(`${SERVER}/api/sandboxes`);
  const { id } = await callApi<CreatedSandbox>("/api/sandboxes", "", JSON.parse(body));
  expect((await fetch(`${SERVER}/api/sandboxes/${id}`, { method: "DELETE" })).ok).toBe(true);
  for (const link of await page.locator("main a:not(#running *)").all()) {
    const href = (await link.getAttribute("href")) ?? "";
    expect((await fetch(new URL(href, SERVER))).status, href).toBe(200);
  }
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
