import type { Page } from "playwright-core";
import { expect } from "vitest";
import { a11yViolations, screenshot, SOAK, soakTest, test, waitForView } from "./browser";

const POSTMORTEM = `# Orders stalled behind a migration, 2025-03-04

- 10:00 UTC All requests to orders fail
- 10:01 UTC The error rate is back to normal`;

const SYSTEM = `name: lock
start: 2025-03-04T09:59:30Z
duration: 150s
topology: { nodes: [{ role: postgres }, { role: service, service: orders }] }
services: { graph: [{ name: orders, endpoints: [{ name: POST /orders, calls: [postgres] }] }] }
workloads: [{ name: users, target: services, start: 5s, open: { rate: 1/s } }]
timeline:
`;

/** It ends in the middle of a command. */
const TYPED = `${SYSTEM}  - id: lock
    at: 30s
    text: A migration takes a <b>lock</b>
    command: chaos postgres lock-queue
  - after: lock
    recorded: "10:00"
    text: All requests to orders fail
    expect: { measure: request-success, comparator: at-most, value: 5%, start: 15s, end: 50s }
  - after: lock
    delay: 1m
    recorded: "10:01"
    role: response
    text: We cancel the migration
    command: chaos en`;

const MISSED = `${TYPED}d --id lock
  - { after: lock, when: { metric: pg_up == 0 }, text: The database goes down }`;

const file = (text: string) => ({
  name: "lock.yaml",
  mimeType: "text/yaml",
  buffer: Buffer.from(text),
});
const button = (page: Page, name: string) => page.getByRole("button", { name, exact: true });
const editor = (page: Page) => page.getByRole("textbox", { name: "Scenario" });
const results = (page: Page) =>
  page.getByRole("region", { name: "Results of the steps" }).getByRole("row");
const steps = (page: Page) => page.getByRole("complementary", { name: "Steps" });

async function paste(page: Page): Promise<void> {
  await page.getByLabel("Timeline", { exact: true }).fill(POSTMORTEM);
  await button(page, "Import").click();
}

/** Completes the end of the text. The editor ignores a click while it computes its list again. */
async function complete(page: Page, name: string): Promise<void> {
  const click = async () => {
    await page.getByRole("option", { name, exact: true }).click();
    return editor(page).innerText();
  };
  await expect.poll(click).toMatch(new RegExp(`${name}$`));
}

async function inspect(page: Page, name: string): Promise<void> {
  await screenshot(page, `steps-${name}`);
  if (SOAK) {
    expect(await a11yViolations(page)).toEqual([]);
  }
}

test("a postmortem is written as steps, checked, played, taken over and drilled", async ({
  open,
}) => {
  const page = await open("/incidents", { width: 1400 });
  await paste(page);
  await editor(page).press("ControlOrMeta+a");
  await page.keyboard.press("Delete");
  await page.keyboard.insertText(TYPED);
  await page.getByRole("log", { name: "Errors" }).getByText("line 21").waitFor();
  expect(await button(page, "Save and replay").isDisabled()).toBe(true);
  await page.keyboard.press("Control+Space");
  await complete(page, "chaos end");
  await page.keyboard.type(" --id l");
  await page.getByRole("option", { name: "lock", exact: true }).waitFor();
  await screenshot(page, "steps-completion");
  await complete(page, "lock");
  await button(page, "Save and replay").click();

  await page.getByRole("status").getByText("3 of 3 steps reproduced").waitFor();
  const failing = results(page).filter({ hasText: "All requests" });
  expect(await failing.textContent()).toMatch(/emerged10:00:0010:00:10$/);
  await failing.scrollIntoViewIfNeeded();
  await inspect(page, "check");
  const incident = page.url();

  await button(page, "Play").click();
  await page.getByRole("button", { name: "Changes at 0:30" }).first().waitFor();
  await steps(page).getByText("A migration takes a <b>lock</b>").waitFor();
  await steps(page)
    .getByRole("button", { name: /All requests to orders fail.*0:4/ })
    .click();
  await page.getByRole("region", { name: "Narration" }).getByText("<b>lock</b>").waitFor();
  await steps(page).getByText("In the real incident, it was at 10:00:00.").waitFor();
  await button(page, "Respond yourself from here").click();
  await steps(page)
    .getByRole("listitem")
    .filter({ hasText: "We cancel" })
    .getByText("left to you")
    .waitFor();
  await page.getByText("@skew").first().waitFor();
  await inspect(page, "takeover");

  await page.goto(incident);
  await button(page, "Make this a drill").click();
  await page.getByText("oncall@skew").first().waitFor();
  expect(await page.locator("body").textContent()).not.toMatch(/A migration takes|We cancel/);
});

soakTest(
  "an uploaded scenario keeps its timeline until the return to the draft",
  async ({ open }) => {
    const page = await open("/incidents");
    await paste(page);
    await button(page, "Replay on your scenario").waitFor();
    await page
      .getByLabel("Scenario file")
      .setInputFiles(file(`${SYSTEM}  - { at: 30s, for: 1m, fault: chaos postgres lock-queue }`));
    await button(page, "Keep its timeline").click();
    await page
      .getByRole("status")
      .getByText(/matches the record.* No step is checked/)
      .waitFor();
    await results(page)
      .filter({ hasText: /lock-queue.*scripted/ })
      .waitFor();

    await editor(page).press("ControlOrMeta+End");
    await page.keyboard.insertText(" # unsaved");
    await page.getByText("Postmortem", { exact: true }).click();
    await button(page, "Confirm all facts").click();
    await page.getByRole("region", { name: "Your steps are kept" }).waitFor();
    await page.reload();
    expect(await editor(page).textContent()).toMatch(/lock-queue } # unsaved$/);

    await button(page, "Return to the draft").click();
    await page.getByRole("dialog").getByRole("button", { name: "Return to the draft" }).click();
    await page.getByText("Insert a cause from the catalog").waitFor();
    await expect.poll(() => page.locator("main").textContent()).not.toContain("# unsaved");
  },
);

soakTest("steps without a postmortem are checked, and marked on a dashboard", async ({ open }) => {
  const page = await open("/incidents", { width: 1400, theme: "dark" });
  await page.getByLabel("Scenario file").setInputFiles(file(MISSED));
  await page.getByLabel("Type of lock.yaml").waitFor();
  await button(page, "Import").click();
  await results(page)
    .filter({ hasText: /goes down.*waited from 30s.*missed/ })
    .scrollIntoViewIfNeeded();
  await inspect(page, "missed");

  await button(page, "Play").click();
  await button(page, "Skip to the end").click();
  await page.getByRole("region", { name: "What happened" }).waitFor();
  await page.getByRole("link", { name: "Dashboards" }).click();
  await steps(page).getByText("did not happen").waitFor();
  await page
    .getByRole("figure", { name: "Services: errors" })
    .getByRole("button", { name: "Changes at 1:30" })
    .waitFor();
  await waitForView(page);
  await inspect(page, "services");
  await page.getByRole("combobox", { name: "Dashboard" }).selectOption("hosts");
  await page
    .getByRole("img", { name: /^Chart of \d+ series/ })
    .first()
    .waitFor();
  await page.getByRole("button", { name: "Changes at 1:30" }).first().hover();
  await page.getByRole("tooltip").getByText("3. We cancel the migration").waitFor();
  await inspect(page, "dashboards");
  await page.getByRole("link", { name: "Cluster" }).click();
  await steps(page)
    .getByRole("button", { name: /All requests to orders fail.*0:40/ })
    .click();
  expect(page.url()).toMatch(/cluster\?at=40$/);
  await page.getByText("postgres-0").first().waitFor();
  await inspect(page, "cluster");
  await page.setViewportSize({ width: 390, height: 800 });
  await screenshot(page, "steps-phone");
  expect(await page.locator("main").evaluate((main) => main.scrollWidth)).toBeLessThanOrEqual(390);
});
