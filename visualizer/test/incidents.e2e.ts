import { readFileSync } from "node:fs";
import type { Page } from "playwright-core";
import { expect } from "vitest";
import { a11yViolations, waitForView, screenshot, SOAK, soakTest, test } from "./browser";

const postmortem = (fault: string) => `# Config store outage

## Timeline

- 14:32 etcd-1 ${fault}
- 14:33 A ticket says <img src=x onerror=alert(1)>
- 14:35 The on-call engineer is paged
- 14:37 The on-call engineer follows the runbook`;

const RULES = `groups:
  - name: ours
    rules:
      - { alert: MemberDown, expr: 'up{job="etcd"} == 0', for: 30s, labels: { severity: page } }
      - { alert: KafkaLag, expr: kafka_consumergroup_lag > 1000 }`;

const GUIDE = readFileSync("../docs/guides/replay-incident.md", "utf8");

/** The files that the guide has its reader write, in their order. */
const [FAILOVER = "", STEPS = "", ORDER_RULES = ""] = [
  ...GUIDE.matchAll(/<<'END'\n(.*?)\nEND\n/gs),
].map(([, file]) => file);

const POOL_LEAK = `# Checkout ran out of database connections, 2024-06-04

A new code path leaked connections until the pool was exhausted.

- 09:00 UTC About 60% of checkout requests fail with 500
- 09:06 UTC On-call is paged
- 09:10 UTC Rolled back to v2.3.9, and the error rate is back to normal`;

const ERROR_RULES = `groups:
  - name: checkout
    rules:
      - alert: CheckoutErrors
        expr: |
          sum(rate(nginx_ingress_controller_requests{status=~"5.."}[2m]))
            / sum(rate(nginx_ingress_controller_requests[2m])) > 0.05
        for: 1m
        labels: { severity: page }`;

const ITEMS = [...new Set(GUIDE.match(/(?<=--what-if ')[^']+/g))].join("\n");

const RESPONSE = /^claim .*?^finish$/ms.exec(GUIDE)?.[0] ?? "";

const LOCK_QUEUE = `# A migration locked the table, 2025-03-12

- 10:00 UTC 50% of the requests to api fail with 500
- 10:04 UTC On-call is paged
- 10:05 UTC After the fix, the error rate is back to normal`;

const ROUTING =
  "route: { receiver: pager, group_wait: 10s }\nreceivers: [{ name: pager, pagerduty_configs: [{ routing_key: secret }] }]";

const screen = (page: Page) => page.locator(".xterm-accessibility-tree");

async function enter(page: Page, line: string, expected: string): Promise<void> {
  await page.keyboard.type(`${line}\n`);
  await screen(page).getByText(expected).first().waitFor();
}

/** Skips to the page of a drill, and types the lines of a response, of which the last is finish. */
async function play(page: Page, response: string): Promise<void> {
  await screen(page).getByText("oncall@skew").first().waitFor();
  await page.getByRole("button", { name: "Skip ahead" }).click();
  await screen(page).getByText("] PAGE ").first().waitFor();
  await page.locator(".xterm-helper-textarea").focus();
  const line = response.replace(/finish$/, "echo status $?").replaceAll("\n", "; ");
  await enter(page, line, "status 0");
  await enter(page, "finish", "] END ");
  await page.getByText("Time to resolve").waitFor();
}

const openCatalog = (page: Page) => page.getByText("Insert a cause from the catalog").click();

/** Imports the postmortem, confirms its fault and makes the last row the repair. */
async function importPostmortem(page: Page, fault: string): Promise<void> {
  await page.getByLabel("Timeline", { exact: true }).fill(postmortem(fault));
  await page.getByRole("button", { name: "Import" }).click();
  await page
    .getByRole("alert")
    .getByText(/^pasted:5:/)
    .first()
    .waitFor();
  await screenshot(page, "incidents-import");
  await page.getByLabel("Date (--date)").fill("2024-03-05");
  await page.getByLabel("Time zone (--zone)").fill("Europe/Paris");
  await page.getByRole("button", { name: "Import" }).click();
  await page.getByRole("cell", { name: "2024-03-05 13:32:00" }).waitFor();
  await page.getByRole("button", { name: "Confirm for row 1" }).click();
  await page.getByText("Confirmed", { exact: true }).waitFor();

  await page.getByRole("button", { name: /^(Add command|Change) for row 4/ }).click();
  const command = page.getByLabel("Command of row 4").first();
  await command.fill("chaos node restrt --nodes etcd-1");
  await command.press("Enter");
  await page.getByRole("alert").getByText("restrt").waitFor();
  await screenshot(page, "incidents-command");
  await command.fill("end");
  await page.getByRole("option", { name: "end row-1" }).click();
  await page.getByRole("button", { name: "Save", exact: true }).click();
  await page.getByRole("button", { name: "Reset for row 4" }).waitFor();
  await page.getByRole("img", { name: "Chart of etcd members with a leader" }).waitFor();
}

soakTest("a cause of the catalog inserts its steps", async ({ open }) => {
  const page = await open("/incidents", { width: 1400 });
  await page.getByLabel("Timeline", { exact: true }).fill(POOL_LEAK);
  await page.getByRole("button", { name: "Import" }).click();
  expect(await page.getByLabel("How badly?").inputValue()).toBe("60%");
  await page.getByText("Optional", { exact: true }).waitFor();
  await page.getByRole("button", { name: "Confirm all facts" }).click();
  await page.getByRole("button", { name: "Reset the affected" }).waitFor();

  await openCatalog(page);
  await page.getByRole("button", { name: "Try the likeliest causes" }).click();
  const leak = page.getByRole("checkbox", { name: "app-pool-leak", exact: true });
  await page
    .getByRole("listitem")
    .filter({ has: leak })
    .getByText("Reproduces the symptom")
    .waitFor();
  await leak.check();
  await page.getByLabel("Cause to fit").fill("app-pool-leak size=1%");
  await page.getByRole("button", { name: "Insert its steps" }).scrollIntoViewIfNeeded();
  await screenshot(page, "incidents-causes");
  expect(await a11yViolations(page)).toEqual([]);
  await page.getByRole("button", { name: "Insert its steps" }).click();
  await page
    .getByRole("status")
    .getByText(/recorded cause.* matches the record/)
    .waitFor();
  await page.getByRole("row", { name: /^Size agrees 60% fail/ }).waitFor();
  await page.getByRole("row", { name: /^Requests wait for a connection.* emerged/ }).waitFor();
  await page.getByRole("img", { name: "Chart of Failed requests at the ingress" }).waitFor();

  await page.getByRole("tab", { name: /^Would an action item/ }).click();
  await page.getByRole("button", { name: "Add canary checkout" }).click();
  const items = page.getByRole("textbox", { name: "Action items" });
  expect(await items.inputValue()).toBe("canary checkout");
  await page.getByRole("button", { name: "Test the items" }).click();
  await page.getByRole("row", { name: /^canary checkout .* reduces by .* \d+ of \d+/ }).waitFor();

  await page.getByRole("button", { name: "Make this a drill" }).click();
  await play(page, "claim bad-release checkout\nkubectl rollout undo deployment/checkout\nfinish");
  await page.getByText("gold").first().waitFor();
  await page
    .getByText(/The replay matches the record/)
    .first()
    .waitFor();
  await page
    .getByText(/The system is assumed/)
    .first()
    .waitFor();
});

soakTest(
  "the guide leads from a postmortem through its steps to action items and a drill",
  async ({ open }) => {
    const page = await open("/incidents", { width: 1400 });
    const requested: string[] = [];
    page.on("request", (request) => requested.push(request.url()));
    await page.getByLabel("Timeline", { exact: true }).fill(FAILOVER);
    await page.getByRole("button", { name: "Import" }).click();
    await page.getByLabel("What was affected?").fill("orders");
    await page.getByRole("button", { name: "Confirm all facts" }).click();
    await page.getByRole("button", { name: "Reset the affected" }).waitFor();
    await page.getByRole("button", { name: "Save and replay" }).scrollIntoViewIfNeeded();
    await screenshot(page, "incidents-skeleton");

    await page.getByRole("textbox", { name: "Scenario" }).press("ControlOrMeta+a");
    await page.keyboard.press("Delete");
    await page.keyboard.insertText(STEPS);
    await page.getByRole("button", { name: "Save and replay" }).click();
    await page
      .getByRole("row", { name: /^Harm: Requests keep failing.* emerged/ })
      .scrollIntoViewIfNeeded();
    await screenshot(page, "incidents-check");
    expect(await a11yViolations(page)).toEqual([]);

    await page.getByRole("tab", { name: /^Would these rules/ }).click();
    const rules = page.getByLabel("Alert rules", { exact: true });
    await rules.fill(ORDER_RULES);
    await page
      .getByLabel("Alertmanager configuration")
      .setInputFiles({ name: "routing.yml", mimeType: "text/yaml", buffer: Buffer.from(ROUTING) });
    await page.getByRole("button", { name: "Check the rules" }).click();
    const verdict = page.getByRole("heading", {
      name: /^These rules would have paged \S+ sooner than the recorded first page/,
    });
    await verdict.waitFor();
    await page
      .getByRole("region", { name: /^This rests on/ })
      .getByText(/One etcd member/)
      .waitFor();
    await page.getByRole("row", { name: /^DiskAlmostFull Not exercised/ }).scrollIntoViewIfNeeded();
    await screenshot(page, "incidents-not-exercised");

    await page.reload();
    await verdict.waitFor();
    expect(await rules.inputValue()).toBe(ORDER_RULES);
    await page.getByRole("button", { name: "Remove custom routing" }).waitFor();
    expect(await page.evaluate(() => JSON.stringify(localStorage))).not.toContain("secret");
    await page.getByRole("button", { name: "Remove custom routing" }).click();

    expect(requested.filter((url) => url.endsWith("/action-items"))).toEqual([]);
    await page.getByRole("tab", { name: /^Would an action item/ }).click();
    const items = page.getByRole("textbox", { name: "Action items" });
    await items.fill(ITEMS);
    await page.getByRole("button", { name: "Test the items" }).click();
    await page
      .getByRole("row", { name: /^As it happened .* seeds reproduce/ })
      .waitFor({ timeout: 400_000 });
    await page.getByRole("row", { name: /^without cached .* prevents .* chain breaks/ }).waitFor();
    await page.getByRole("row", { name: /^set postgres.* no effect .* still happens/ }).waitFor();
    await page.getByRole("row", { name: /^alert .* pages sooner/ }).scrollIntoViewIfNeeded();
    await screenshot(page, "incidents-action-items");

    await page.getByRole("button", { name: "Make this a drill" }).click();
    await play(page, RESPONSE);
  },
);

soakTest(
  "settings are ranked, and an edited file and a harmful item are judged",
  async ({ open }) => {
    const page = await open("/incidents", { width: 1400 });
    await page.getByLabel("Timeline", { exact: true }).fill(LOCK_QUEUE);
    await page.getByRole("button", { name: "Import" }).click();
    await page.getByLabel("What was affected?").fill("api");
    await page.getByRole("button", { name: "Confirm all facts" }).click();
    await page.getByRole("button", { name: "Reset the affected" }).waitFor();
    await openCatalog(page);
    await page
      .getByRole("radiogroup", { name: "Group of causes" })
      .getByText(/^postgres /)
      .click();
    await page.getByRole("checkbox", { name: "postgres-lock-queue", exact: true }).check();
    await screenshot(page, "incidents-cause-groups");
    await page.getByRole("button", { name: "Insert its steps" }).click();
    await page.getByText("Change the cause, or add a second one").waitFor();

    await page.getByRole("tab", { name: /^Would an action item/ }).click();
    const items = page.getByRole("textbox", { name: "Action items" });
    await items.fill("pool api=100");
    await page.getByRole("checkbox", { name: /lock_timeout/ }).check();
    await page.getByLabel("Edited rules").setInputFiles({
      name: "new rules.yml",
      mimeType: "text/yaml",
      buffer: Buffer.from(ERROR_RULES),
    });
    await page.getByRole("button", { name: "Remove new-rules.yml" }).waitFor();
    expect(await items.inputValue()).toBe(
      "pool api=100\nset postgres.parameters.lock_timeout=1s\nrules new-rules.yml",
    );
    await page.getByText("How to write an item").click();
    await page.getByRole("button", { name: "Find what would have helped" }).click();
    await screenshot(page, "incidents-settings");

    const outcomes = page.getByRole("region", { name: "Outcomes" }).getByRole("row");
    await outcomes
      .filter({ hasText: /^\d\. .*lock_timeout.*Price: Migrations/ })
      .waitFor({ timeout: 500_000 });
    await outcomes.filter({ hasText: /rules new-rules.yml.*pages sooner/ }).waitFor();
    await outcomes.filter({ hasText: /^pool api=100.*Harmful/ }).scrollIntoViewIfNeeded();
    await screenshot(page, "incidents-ranking");
    expect(await a11yViolations(page)).toEqual([]);
    await page.setViewportSize({ width: 390, height: 800 });
    expect(await page.locator("main").evaluate((main) => main.scrollWidth)).toBeLessThanOrEqual(
      390,
    );
  },
);

soakTest("answers to open questions give a symptom replay", async ({ open }) => {
  const page = await open("/incidents");
  const notes = "- 2024-03-05 14:32 UTC Team meeting\n- 2024-03-05 14:40 UTC Lunch";
  await page.getByLabel("Timeline", { exact: true }).fill(notes);
  await page.getByRole("button", { name: "Import" }).click();
  await page.getByRole("status").getByText("does not reproduce the incident").waitFor();

  await page.getByLabel("What was affected?").fill("search");
  await page.getByLabel("How badly?").fill("badly");
  await page.getByLabel("Row of the start").selectOption("row-1");
  await page.getByLabel("When did it end?").fill("2024-03-05 14:38 UTC");
  await page.getByRole("button", { name: "Save answers" }).click();
  await page
    .getByRole("alert")
    .getByText(/^severity/)
    .waitFor();
  await page.getByLabel("How badly?").fill("2s");
  await page.getByRole("button", { name: "Save answers" }).click();
  await page.getByRole("button", { name: "Reset the severity" }).waitFor();
  await openCatalog(page);
  await page.getByLabel("Search all causes").fill("certificate");
  await page
    .getByRole("checkbox", { name: /certificate/ })
    .first()
    .waitFor();

  await page
    .getByRole("status")
    .getByText(/only reproduces the symptom/)
    .waitFor();
  expect(await a11yViolations(page)).toEqual([]);
  await page.setViewportSize({ width: 390, height: 800 });
  expect(await page.locator("main").evaluate((main) => main.scrollWidth)).toBeLessThanOrEqual(390);
});

soakTest("a cause that an ineffective response would end gives no drill", async ({ open }) => {
  const page = await open("/incidents", { width: 390 });
  const notes = POOL_LEAK.replace(
    /- 09:06.*/s,
    "- 09:02 UTC Rolled back checkout, which did not help\n- 09:08 UTC Deployed a fix, and the error rate is back to normal",
  );
  await page.getByLabel("Timeline", { exact: true }).fill(notes);
  await page.getByRole("button", { name: "Import" }).click();
  await openCatalog(page);
  await page.getByLabel("Cause to fit").fill("app-pool-laek");
  await page.getByRole("button", { name: "Insert its steps" }).click();
  await page.getByRole("alert").getByText("app-pool-laek").first().waitFor();
  await screenshot(page, "incidents-causes-phone");
  expect(await page.locator("main").evaluate((main) => main.scrollWidth)).toBeLessThanOrEqual(390);
  await page.getByLabel("Cause to fit").fill("app-pool-leak");
  await page.getByRole("button", { name: "Insert its steps" }).click();

  await page.getByRole("region", { name: /^No drill/ }).scrollIntoViewIfNeeded();
  expect(await page.getByRole("button", { name: "Make this a drill" }).isDisabled()).toBe(true);
  await screenshot(page, "incidents-no-drill");
});

soakTest("a pasted postmortem becomes a scored drill", async ({ open }) => {
  const page = await open("/incidents");
  await importPostmortem(page, "crashes");
  await page.getByRole("cell", { name: "<img src=x onerror=alert(1)>" }).waitFor();
  await page.getByRole("img", { name: "Chart of Availability of writes" }).hover();
  await screenshot(page, "incidents-replay");

  await page.getByRole("button", { name: "Make this a drill" }).click();
  await screen(page).getByText("oncall@skew").first().waitFor();
  await screenshot(page, "incidents-drill");
  await page.getByRole("button", { name: "Skip ahead" }).click();
  await screen(page).getByText("] PAGE ").first().waitFor();
  await page.locator(".xterm-helper-textarea").focus();
  await enter(
    page,
    "claim crash etcd-1; ssh etcd-1 sudo systemctl restart etcd; echo status $?",
    "status 0",
  );
  await enter(page, "finish", "] END ");
  await page.getByText("Time to resolve").waitFor();
  await page.getByText("gold").first().waitFor();
  await page.getByText(/^The real incident/).waitFor();
  await screenshot(page, "incidents-score");
});

test("an incident answers both questions, is exported and is deleted", async ({ open }) => {
  const page = await open("/incidents");
  const name = `Outage ${Date.now()}`;
  await page.getByLabel("Name").fill(name);
  // Clients fail over from a crashed member, so only a frozen one leaves something to improve.
  await importPostmortem(page, "freezes");

  await page.getByRole("tab", { name: /^What if/ }).click();
  await page.getByRole("button", { name: "Compare" }).click();
  await page.getByRole("alert").getByText("only 5m after the first fault").waitFor();
  await page.getByLabel("Shift").fill("3m");
  await page.getByRole("button", { name: "Compare" }).click();
  await page.getByRole("row", { name: /^degraded-time .* better$/ }).waitFor();
  await page.getByText("Both outcomes", { exact: true }).scrollIntoViewIfNeeded();
  await screenshot(page, "incidents-what-if");
  if (SOAK) {
    expect(await a11yViolations(page)).toEqual([]);
  }

  await page.getByRole("tab", { name: /^Would these rules/ }).click();
  await page.getByLabel("Alert rules", { exact: true }).fill(RULES);
  await page.getByRole("button", { name: "Check the rules" }).click();
  await page.getByRole("heading", { name: /sooner than the recorded first page/ }).waitFor();
  await page.getByRole("row", { name: /^KafkaLag Not tested/ }).scrollIntoViewIfNeeded();
  await screenshot(page, "incidents-rules");

  const download = page.waitForEvent("download");
  await page.getByRole("button", { name: "Export report" }).click();
  expect(readFileSync(await (await download).path(), "utf8")).toContain("acted 3m sooner");

  await page.getByRole("link", { name: "All incidents" }).click();
  await page.getByRole("button", { name: `Delete ${name}` }).click();
  await page.getByRole("button", { name: `Confirm deletion of ${name}` }).click();
  await page.getByRole("link", { name }).waitFor({ state: "detached" });
});

soakTest("dropped files are merged, and recorded samples are charted", async ({ open }) => {
  const page = await open("/incidents");
  const values = [0, 30, 60, 90].map((at) => [1709649120 + at, at === 30 ? "0" : "1"]);
  const metric = { __name__: "up", job: "etcd", instance: "etcd-1:2379" };
  const files = {
    "sheet.csv": "Time,Event\n2024-03-05 14:32:10 UTC,etcd-1 crashes",
    "up.json": JSON.stringify({
      status: "success",
      data: { resultType: "matrix", result: [{ metric, values }] },
    }),
  };
  const dataTransfer = await page.evaluateHandle((all) => {
    const transfer = new DataTransfer();
    Object.entries(all).forEach(([name, text]) => transfer.items.add(new File([text], name)));
    return transfer;
  }, files);

  await page.getByLabel("Timeline", { exact: true }).dispatchEvent("drop", { dataTransfer });
  await page.getByLabel("Type of up.json").waitFor();
  await screenshot(page, "incidents-files");
  await page.getByRole("button", { name: "Import" }).click();

  const chart = page.getByRole("img", { name: /^Chart of up\{/ });
  await chart.waitFor();
  expect(await chart.locator("path").count()).toBe(2);
  await screenshot(page, "incidents-recorded");
});

soakTest("metrics give the size of a named cause", async ({ open }) => {
  const page = await open("/incidents", { width: 1400 });
  const rows = Array.from({ length: 25 }, (_, i) => {
    const time = new Date(Date.UTC(2024, 5, 4, 8, 50 + i)).toISOString();
    return `${time},${i >= 10 && i < 20 ? 35 : 0}%`;
  });
  const buffer = Buffer.from(["time,checkout errors", ...rows].join("\n"));
  await page.getByLabel("Timeline", { exact: true }).fill(POOL_LEAK);
  await page
    .getByLabel("Metrics files")
    .setInputFiles({ name: "errors.csv", mimeType: "text/csv", buffer });
  await page.getByLabel("Type of errors.csv").waitFor();
  await page.getByRole("button", { name: "Import" }).click();
  await openCatalog(page);
  await page.getByLabel("Cause to fit").fill("app-pool-leak");
  await page.getByRole("button", { name: "Insert its steps" }).click();

  await page
    .getByRole("status")
    .getByText(/recorded cause.* matches the record/)
    .waitFor();
  await page.getByRole("row", { name: /^Size agrees 35% fail/ }).waitFor();
  await page
    .getByRole("region", { name: "Fitted or reproduced" })
    .getByText(/^size: /)
    .scrollIntoViewIfNeeded();
  expect(await page.getByRole("button", { name: "Fit times and sizes" }).count()).toBe(0);
  await screenshot(page, "incidents-cause-with-metrics");
});

soakTest("the faults in a real dump are changed and fitted", async ({ open }) => {
  const page = await open("/incidents");
  await page
    .getByLabel("Metrics files")
    .setInputFiles(
      "../simulator/jobs/incidents/src/test/resources/incidents/real-etcd/incident.json.gz",
    );
  await page.getByRole("button", { name: "Import" }).click();
  await page.getByRole("button", { name: "Change for row 2" }).click();
  const command = page.getByLabel("Command of row 2").first();
  await command.fill("chaos node pause --nodes etcd-1");
  await command.press("Enter");
  await page.getByText("Confirmed", { exact: true }).waitFor();

  await page.getByRole("button", { name: "Fit times and sizes" }).click();

  await page.getByText(/^Fitted in \d+ runs/).waitFor();
  await page.getByRole("img", { name: "Chart of etcd-1: up" }).waitFor();
  await screenshot(page, "incidents-fit");
});

soakTest("built-in incidents open, are accessible and fit a phone", async ({ open }) => {
  const page = await open("/incidents", { theme: "dark" });
  await waitForView(page);
  expect(await a11yViolations(page)).toEqual([]);
  await page.getByRole("link", { name: /^GitHub, 21 October 2018/ }).click();
  await page.getByRole("img", { name: "Chart of Writable MySQL servers" }).scrollIntoViewIfNeeded();
  await screenshot(page, "incidents-built-in");
  expect(await a11yViolations(page)).toEqual([]);
  await page.setViewportSize({ width: 390, height: 800 });
  await screenshot(page, "incidents-phone");
  expect(await page.locator("main").evaluate((main) => main.scrollWidth)).toBeLessThanOrEqual(390);
});
