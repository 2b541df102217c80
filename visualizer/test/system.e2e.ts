import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import type { Page } from "playwright-core";
import { expect, onTestFinished } from "vitest";
import type { ApiResponse } from "../src/api/client";
import { a11yViolations, screenshot, soakTest, test } from "./browser";
import { callApi } from "./server";

const SHOP = {
  ".env": "STOCK_HOST=stock\n",
  "compose.yaml": `include: [stock/stock.yaml]
services:
  web:
    image: shop/web
    ports: ["80:8080"]
    environment: { STOCK_URL: "http://\${STOCK_HOST}:8080", SEARCH_URL: "http://search:8080" }
    depends_on: [mail]
  search: { image: shop/search }
  mail: { image: shop/mail }
`,
  "stock/stock.yaml": "services: { stock: { image: shop/stock } }\n",
  "alerts/<b>down.yml":
    "groups: [{ name: shop, rules: [{ alert: ShopDown, expr: up == 0, labels: { severity: page } }] }]\n",
  "src/main.go": "package main // stays in the browser\n",
};

test("a dropped folder is drafted, corrected, downloaded and mapped", async ({ open }) => {
  const page = await open("/");
  await page.getByRole("link", { name: "Audit your monitoring" }).click();
  await page.getByText("Drop files or a folder here").waitFor();
  await screenshot(page, "system-empty");

  const sent = page.waitForRequest("**/api/drafts");
  await drop(page, folder(SHOP));
  expect((await sent).postData()).not.toContain("package main");
  const call = page.getByRole("row", { name: "web → stock" });
  expect(await call.getByRole("combobox").inputValue()).toBe("required");
  expect(await call.innerText()).toContain("compose.yaml:6 STOCK_URL");
  await screenshot(page, "system-drafted");

  await page.getByLabel("Correction", { exact: true }).fill("users=2/s");
  await page.keyboard.press("Enter");
  await page
    .getByRole("group", { name: "Does web need mail?" })
    .getByRole("button", { name: "Yes, it fails without it" })
    .click();
  await page.getByRole("button", { name: "Remove the call from web to search" }).press("Enter");
  await page.getByRole("button", { name: "search (application): not reached" }).waitFor();
  expect(await page.getByRole("group", { name: "?" }).first().innerText()).toMatch(
    /^No request or job reaches search/,
  );
  await page.getByRole("button", { name: "stock (application)" }).click();
  await page.getByLabel("Callee").selectOption("search");
  await page.getByRole("button", { name: "Add the call" }).press("Enter");
  await page.getByLabel("Call from stock to search", { exact: true }).selectOption("optional");
  await page.getByRole("button", { name: "Remove stock:search=optional" }).waitFor();
  await page.getByRole("button", { name: "search (application)" }).click();
  await page.getByLabel("Kind of search").selectOption("external");
  await page.getByRole("button", { name: "Change the kind" }).click();
  await page.getByRole("button", { name: "search (external)" }).waitFor();
  expect(await a11yViolations(page)).toEqual([]);
  await screenshot(page, "system-corrected");

  const download = page.waitForEvent("download");
  await page.getByRole("button", { name: "Download project" }).click();
  expect(readFileSync(await (await download).path(), "latin1")).toMatch(/^PK.*corrections\.txt/s);

  // One fault is enough, and much faster than all of them.
  await page.route("**/api/tunings", (route) => {
    const order = route.request().postDataJSON() as object;
    return route.continue({ postData: { ...order, faults: ["app-outage-web"], baseline: "off" } });
  });
  await page.getByRole("button", { name: "Coverage map" }).click();
  await page.getByRole("button", { name: "web (service): 1 gap" }).waitFor();
  await screenshot(page, "system-mapped");
  const { order } = await callApi<ApiResponse<"/api/tunings/{tuning}">>(
    `/api/tunings/${new URL(page.url()).searchParams.get("tuning") ?? ""}`,
  );
  expect(order.rules).toMatchObject([{ name: "shop/alerts/<b>down.yml" }]);
  expect(order.profile).toContain("Drafted by");

  await page.goBack();
  await page.getByRole("button", { name: "Remove search=external" }).click();
  await page.getByRole("button", { name: "search (application)" }).waitFor();
});

test("monitoring is audited, even if no system can be drafted", async ({ open }) => {
  const page = await open("/system");
  await page.getByLabel("Folder of your system").setInputFiles("../docs/example-monitoring");
  await page.getByText("2 errors, 1 warning, 0 notes.").waitFor();
  const finding = page.getByRole("listitem").filter({ hasText: "not-scraped" });
  expect(await finding.innerText()).toMatch(
    /orders-rules\.yml:4.*OrdersDown.*select job="orders"/s,
  );

  const cells = page.getByRole("row", { name: "OrdersWaiting" }).getByRole("cell");
  expect(await cells.count()).toBe(0);
  await page.getByText("Alerts (4)").click();
  expect(await cells.allInnerTexts()).toEqual(["no", "unknown", "yes", "chat"]);
  expect(await a11yViolations(page)).toEqual([]);
  await screenshot(page, "system-audited");

  await page.getByRole("button", { name: "Remove example-monitoring/" }).click();
  await finding.waitFor({ state: "detached" });
  await drop(
    page,
    folder({
      ".monitoring/<b>rules.yml":
        "groups: [{ name: shop, rules: [{ alert: Broken, expr: up == }] }]",
    }),
  );
  await page.getByRole("heading", { name: "Cannot draft a system" }).waitFor();
  await page.getByRole("listitem").getByText("shop/.monitoring/<b>rules.yml:1").first().waitFor();
  await screenshot(page, "system-audited-only");
});

test("a chart is refused with its command, and other files give a drill", async ({ open }) => {
  const page = await open("/system", { theme: "dark" });
  await page.getByLabel("Folder of your system").setInputFiles(
    folder({
      "Chart.yaml": "apiVersion: v2\nname: shop\nversion: 1.0.0\n",
      "templates/web.yaml": "kind: Deployment\nmetadata:\n  name: {{ .Release.Name }}\n",
    }),
  );
  await page.getByRole("alert").getByText("helm template").waitFor();
  await screenshot(page, "system-refused");

  await page.getByRole("button", { name: "Remove shop/" }).click();
  await page.getByLabel("Files of your system").setInputFiles({
    name: "compose.yaml",
    mimeType: "text/yaml",
    buffer: Buffer.from('services: { web: { image: shop/web, ports: ["80:80"] } }'),
  });
  await page.getByRole("status").getByText("Nothing to audit").waitFor();
  expect(await page.getByRole("alert").count()).toBe(0);
  await page.getByText("This draft has no alert rules").waitFor();
  expect(await page.getByRole("button", { name: "Coverage map" }).isDisabled()).toBe(true);
  await screenshot(page, "system-without-rules");

  await page.getByLabel("Use the built-in rules instead").check();
  await page.getByRole("button", { name: "Start a drill" }).click();
  await page.waitForURL(/\/sandboxes\/\w+\/drill/);
  await page.getByRole("button", { name: "Skip ahead" }).waitFor();
  await screenshot(page, "system-drill");
});

soakTest("a draft fits a phone", async ({ open }) => {
  const page = await open("/system", { width: 390, theme: "dark" });
  await page.getByLabel("Folder of your system").setInputFiles(folder(SHOP));
  await page.getByRole("button", { name: "web (application)" }).click();

  expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBe(390);
  expect(await a11yViolations(page)).toEqual([]);
  await screenshot(page, "system-phone");
});

/** Writes a temporary folder with the name `shop`. */
function folder(files: Record<string, string>): string {
  const root = join(mkdtempSync(join(tmpdir(), "skew-")), "shop");
  onTestFinished(() => {
    rmSync(dirname(root), { recursive: true });
  });
  for (const [name, text] of Object.entries(files)) {
    mkdirSync(dirname(join(root, name)), { recursive: true });
    writeFileSync(join(root, name), text);
  }
  return root;
}

/** A script cannot put a folder into a drag, but the browser's own protocol can. */
async function drop(page: Page, path: string): Promise<void> {
  const session = await page.context().newCDPSession(page);
  const data = { items: [], files: [path], dragOperationsMask: 1 };
  for (const type of ["dragEnter", "dragOver", "drop"] as const) {
    await session.send("Input.dispatchDragEvent", { type, x: 600, y: 200, data });
  }
}
