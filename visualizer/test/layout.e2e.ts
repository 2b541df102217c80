import type { Locator, Page } from "playwright-core";
import { beforeAll, expect } from "vitest";
import {
  a11yViolations,
  type Open,
  screenshot,
  SOAK,
  soakTest,
  test,
  waitForView,
} from "./browser";
import { cutLabels } from "./clipping";
import { callApi, type CreatedSandbox, sandboxAt } from "./server";
import { enter, focusTerminal, screen } from "./terminal";

const WIDE = { width: 1440, height: 900 };
const NARROW = { width: 1024, height: 768 };

/** The default run has only the tighter size, in one theme. */
const SIZES = SOAK ? [WIDE, NARROW] : [NARROW];
const THEMES = SOAK ? (["light", "dark"] as const) : (["dark"] as const);

const DEMO = "partition-and-skew";
const DEMO_SECONDS = { partition: 50, end: 240 };

let demo: CreatedSandbox;

beforeAll(async () => {
  demo = await sandboxAt(DEMO, DEMO_SECONDS.partition);
});

const button = (page: Page, name: string | RegExp) => page.getByRole("button", { name });
const picture = (page: Page) => page.getByRole("group", { name: "Picture" });
const sizeOf = async (locator: Locator) => (await locator.boundingBox()) ?? expect.unreachable();

async function openDemo(open: Open): Promise<Page> {
  const page = await open(`/sandboxes/${demo.id}`, { token: demo.tokens.trainer, width: 1440 });
  await picture(page).getByText("no majority").first().waitFor();
  await page.locator(".u-over").first().waitFor();
  return page;
}

/** The sizes of the plots that are not wider than high. */
function uprightPlots(page: Page): Promise<string[]> {
  return page
    .locator(".u-over")
    .evaluateAll((plots) =>
      plots
        .filter((plot) => plot.clientWidth <= plot.clientHeight)
        .map((plot) => `${plot.clientWidth} by ${plot.clientHeight}`),
    );
}

/** @param check finds further faults at each size */
async function inspect(page: Page, name: string, check = uprightPlots): Promise<void> {
  await waitForView(page);
  for (const colorScheme of THEMES) {
    await page.emulateMedia({ colorScheme });
    for (const size of SIZES) {
      await page.setViewportSize(size);
      await page.evaluate(() => new Promise(requestAnimationFrame));
      const message = `${name}-${size.width}-${colorScheme}`;
      const faults = async () => [...(await cutLabels(page)), ...(await check(page))];
      // Panes adapt a few frames after their size changes.
      await expect.poll(faults, { message, timeout: 10_000 }).toEqual([]);
      expect.soft(await a11yViolations(page), message).toEqual([]);
      await screenshot(page, message);
    }
  }
}

test("the demo cuts off no label during the partition, and the check can fail", async ({
  open,
}) => {
  const page = await openDemo(open);
  await inspect(page, "demo-partition");

  await page.evaluate(() => {
    const samples = document.createElement("div");
    samples.innerHTML = `<p title="A title is no excuse">Behind an ellipsis</p>
      <svg width="40" height="40"><text y="12">Beyond the drawing</text><text y="30">ter…</text></svg>
      <select><option>Longer than its list</option></select>`;
    const narrow = { width: "40px", overflow: "hidden", whiteSpace: "nowrap" };
    for (const each of samples.querySelectorAll<HTMLElement>("p, select")) {
      Object.assign(each.style, narrow, { textOverflow: "ellipsis" });
    }
    document.querySelector("header")?.append(samples);
  });
  expect(await cutLabels(page)).toEqual(
    expect.arrayContaining([
      "cut off: Behind an ellipsis",
      "shortened: Behind an ellipsis",
      "cut off: Beyond the drawing",
      "shortened: ter…",
      "shortened: Longer than its list",
    ]),
  );
});

test("an idle terminal is folded, and panes keep the size that they are given", async ({
  open,
}) => {
  const page = await openDemo(open);
  const terminal = button(page, /^Terminal/);
  const height = async () => (await sizeOf(picture(page))).height;
  const left = async () => Math.round((await sizeOf(picture(page))).x);
  const [folded, initialLeft] = [await height(), await left()];
  expect(await terminal.getAttribute("aria-expanded")).toBe("false");

  await terminal.click();
  await screen(page).getByText("oncall@skew").first().waitFor();
  await enter(page, "echo $((6 * 7))", /^42/);
  const opened = await height();
  expect(opened).toBeLessThan(folded - 100);

  await page.getByRole("separator", { name: "Height of the picture" }).press("Shift+ArrowUp");
  await expect.poll(height).toBeLessThan(opened - 40);
  const border = page.getByRole("separator", { name: "Width of the tabs" });
  const { x, y } = await sizeOf(border);
  await page.mouse.move(x + 4, y + 100);
  await page.mouse.down();
  await page.mouse.move(x + 104, y + 100);
  await page.mouse.up();
  await expect.poll(left).toBe(initialLeft + 100);
  const resized = await height();

  await page.reload();
  await expect.poll(height).toBe(resized);
  expect(await left()).toBe(initialLeft + 100);

  await border.dblclick();
  await terminal.click();
  await expect.poll(left).toBe(initialLeft);
  await expect.poll(height).toBe(folded);

  await page.locator("main").press("`");
  await page.keyboard.type("echo $((6 * 9))\n");
  await screen(page).getByText(/^54/).waitFor();
  expect(await terminal.getAttribute("aria-expanded")).toBe("true");
});

soakTest(
  "the demo cuts off no label at its end, and shows a lost write whole",
  async ({ open }) => {
    const ended = await sandboxAt(DEMO, DEMO_SECONDS.end);
    const page = await open(`/sandboxes/${ended.id}/drill`, { token: ended.tokens.trainer });
    await page.locator(".u-over").first().waitFor();
    await inspect(page, "demo-ended-workspace");

    await page.getByRole("link", { name: "Summary" }).click();
    const link = page.locator("a[href*='show=writes']").first();
    await link.waitFor();
    await inspect(page, "demo-end");

    await link.click();
    const diagram = page.getByRole("img", { name: /^Sequence diagram/ });
    await diagram.waitFor();
    const hiddenParts = () =>
      diagram.evaluate((drawing) => {
        const { right, bottom } = drawing.getBoundingClientRect();
        const corner = document.elementFromPoint(right - 2, bottom - 2);
        return drawing.contains(corner) ? [] : ["the end of the diagram is out of sight"];
      });
    await inspect(page, "demo-lost-write", hiddenParts);
  },
);

test("a lesson cuts off no label", async ({ open }) => {
  const { id } = await callApi<{ id: string }>("/api/course/lessons", "", { lesson: "clocks" });
  const page = await open(`/sandboxes/${id}`);
  await picture(page).getByText("store-0").waitFor();
  // A command that is pasted opens the terminal.
  await button(page, /^cqlsh/)
    .first()
    .click();
  await page.getByRole("button", { name: /^Terminal/, expanded: true }).waitFor();
  await inspect(page, "lesson");
});

for (const drill of ["checkout-errors", "member-down"]) {
  soakTest(`the drill ${drill} cuts off no label at its page`, async ({ open }) => {
    const order = { drill, seed: 1 };
    const attempt = await callApi<{ id: string; token: string }>("/api/course/attempts", "", order);
    const page = await open(`/sandboxes/${attempt.id}`, { token: attempt.token });
    await focusTerminal(page);
    await enter(page, "wait", "] PAGE ");
    await page
      .getByRole("group", { name: /^Chart of / })
      .getByRole("figure")
      .waitFor();
    await inspect(page, drill);
  });
}
