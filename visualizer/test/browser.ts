import { mkdirSync } from "node:fs";
import { AxeBuilder } from "@axe-core/playwright";
import { type Browser, type BrowserContext, chromium, type Page } from "playwright-core";
import { expect, test as base } from "vitest";
import { SERVER } from "./server";

const PICTURES = "target/screenshots";

/** Of one step, such as a click or a wait. */
export const TIMEOUT_MILLIS = 120_000;

/** Adds screenshots and every combination of view, role and theme. Set by `mvn verify -Psoak`. */
export const SOAK = process.env["SKEW_SOAK"] === "true";

export interface Look {
  readonly theme?: "light" | "dark";
  /** Of the window, in pixels. */
  readonly width?: number;
  /** Whose eyes these are. */
  readonly token?: string;
}

export type Open = (path: string, look?: Look) => Promise<Page>;

/**
 * A test that opens pages. It fails when one of them logs an error, or wants something from anywhere
 * but the server.
 */
export const test = base.extend<{ browser: Browser; open: Open }>({
  browser: [
    // oxlint-disable-next-line no-empty-pattern -- Vitest reads what is needed from the pattern
    async ({}, use) => {
      const browser = await chromium.launch({
        executablePath: process.env["SKEW_BROWSER"] ?? "",
        args: ["--disable-gpu"],
      });
      await use(browser);
      await browser.close();
    },
    { scope: "worker" },
  ],
  open: async ({ browser }, use) => {
    const troubles: string[] = [];
    const contexts: BrowserContext[] = [];
    await use(async (path, look = {}) => {
      const context = await browser.newContext({
        viewport: { width: look.width ?? 1280, height: 800 },
        colorScheme: look.theme ?? "light",
        reducedMotion: "reduce",
      });
      context.setDefaultTimeout(TIMEOUT_MILLIS);
      contexts.push(context);
      const page = await context.newPage();
      page.on("pageerror", (error) => troubles.push(error.message));
      page.on("console", (line) => {
        if (line.type() === "error" && !line.text().startsWith("Failed to load resource")) {
          troubles.push(line.text());
        }
      });
      page.on("request", (request) => {
        const { protocol, origin } = new URL(request.url());
        if (protocol.startsWith("http") && origin !== new URL(SERVER).origin) {
          troubles.push(`asks ${request.url()}`);
        }
      });
      await page.goto(SERVER + path + (look.token ? `#token=${look.token}` : ""));
      return page;
    });
    await Promise.all(contexts.map((context) => context.close()));
    expect(troubles).toEqual([]);
  },
});

/** A further case of a feature that the default run already covers. */
export const soakTest = test.runIf(SOAK);

/** Saves a screenshot in a soak run. */
export async function picture(page: Page, name: string): Promise<void> {
  if (!SOAK) {
    return;
  }
  mkdirSync(PICTURES, { recursive: true });
  await page.screenshot({ path: `${PICTURES}/${name}.png` });
}

/** Waits until a view has drawn what it has; the page itself is never done asking. */
export async function drawn(page: Page): Promise<void> {
  await page.locator("main h2").first().waitFor();
  await page.waitForFunction(() => document.querySelector("main [aria-busy=true]") === null);
}

/** What keeps somebody from using the page, as axe has it. */
export async function barriers(page: Page, onlyRule?: string): Promise<string[]> {
  // Legacy mode needs no second page, and differs only for cross-origin frames.
  const axe = new AxeBuilder({ page }).setLegacyMode().options({ resultTypes: ["violations"] });
  const { violations } = await (onlyRule ? axe.withRules(onlyRule) : axe).analyze();
  return violations
    .filter(({ impact }) => impact === "serious" || impact === "critical")
    .map(({ id, nodes }) => `${id}: ${nodes.map((node) => node.html).join(" ")}`);
}
