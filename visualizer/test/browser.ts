import { mkdirSync } from "node:fs";
import { AxeBuilder } from "@axe-core/playwright";
import { type Browser, type BrowserContext, chromium, type Page } from "playwright-core";
import { expect, test as base } from "vitest";
import { SERVER } from "./server";

const SCREENSHOTS = "target/screenshots";

/** The timeout of one step, such as a click or a wait. */
export const TIMEOUT_MILLIS = 120_000;

/** Adds screenshots and every combination of view, role and theme. Set by `mvn verify -Psoak`. */
export const SOAK = process.env["SKEW_SOAK"] === "true";

export interface PageOptions {
  readonly theme?: "light" | "dark";
  /** The viewport width in pixels. */
  readonly width?: number;
  /** Determines the role. */
  readonly token?: string;
  /** The URL of another server, with its base path. */
  readonly server?: string;
  /** For a proxy that asks for a password. */
  readonly login?: { username: string; password: string };
}

export type Open = (path: string, options?: PageOptions) => Promise<Page>;

/** A browser test that fails if a page logs an error or requests a URL outside the server's. */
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
    const errors: string[] = [];
    const contexts: BrowserContext[] = [];
    await use(async (path, options = {}) => {
      const { server = SERVER, login } = options;
      const context = await browser.newContext({
        viewport: { width: options.width ?? 1280, height: 800 },
        colorScheme: options.theme ?? "light",
        reducedMotion: "reduce",
        ignoreHTTPSErrors: true,
        ...(login ? { httpCredentials: login } : {}),
      });
      context.setDefaultTimeout(TIMEOUT_MILLIS);
      contexts.push(context);
      const page = await context.newPage();
      page.on("pageerror", (error) => errors.push(error.message));
      page.on("console", (line) => {
        if (line.type() === "error" && !line.text().startsWith("Failed to load resource")) {
          errors.push(line.text());
        }
      });
      context.on("request", (request) => {
        if (request.url().startsWith("http") && !request.url().startsWith(`${server}/`)) {
          errors.push(`requested ${request.url()}`);
        }
      });
      await page.goto(server + path + (options.token ? `#token=${options.token}` : ""));
      return page;
    });
    await Promise.all(contexts.map((context) => context.close()));
    expect(errors).toEqual([]);
  },
});

/** A further case of a feature that the default run already covers. */
export const soakTest = test.runIf(SOAK);

/** Saves a screenshot in a soak run. */
export async function screenshot(page: Page, name: string): Promise<void> {
  if (!SOAK) {
    return;
  }
  mkdirSync(SCREENSHOTS, { recursive: true });
  await page.screenshot({ path: `${SCREENSHOTS}/${name}.png` });
}

/** Waits until a view has rendered its data; polling means that the network is never idle. */
export async function waitForView(page: Page): Promise<void> {
  await page.locator("main h2:visible").first().waitFor();
  await page.waitForFunction(() => document.querySelector("main [aria-busy=true]") === null);
}

/** The serious and critical accessibility violations that axe finds. */
export async function a11yViolations(page: Page, onlyRule?: string): Promise<string[]> {
  // Legacy mode needs no second page, and differs only for cross-origin frames.
  const axe = new AxeBuilder({ page }).setLegacyMode().options({ resultTypes: ["violations"] });
  const { violations } = await (onlyRule ? axe.withRules(onlyRule) : axe).analyze();
  return violations
    .filter(({ impact }) => impact === "serious" || impact === "critical")
    .map(({ id, nodes }) => `${id}: ${nodes.map((node) => node.html).join(" ")}`);
}
