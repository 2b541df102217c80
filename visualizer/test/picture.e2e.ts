import type { Page } from "playwright-core";
import { expect } from "vitest";
import { a11yViolations, screenshot, soakTest, test, TIMEOUT_MILLIS } from "./browser";
import { callApi, runTo, sandboxAt } from "./server";

const picture = (page: Page) => page.getByRole("group", { name: "Picture" });
const node = (page: Page, name: string) => picture(page).locator(`[data-node=${name}]`);
const item = (page: Page, name: string | RegExp) => page.getByRole("menuitem", { name });
const ran = (page: Page, command: string) =>
  page.getByRole("status").getByText(command).first().waitFor();

/** Clicks the middle of a link. */
async function clickLink(page: Page, ends: string): Promise<void> {
  const { x, y } = await picture(page)
    .locator(`[data-wire="${ends}"] path`)
    .first()
    .evaluate((path: SVGPathElement) => {
      const point = path.getPointAtLength(0.5 * path.getTotalLength());
      const { left = 0, top = 0 } = path.ownerSVGElement?.getBoundingClientRect() ?? {};
      return { x: left + point.x, y: top + point.y };
    });
  await page.mouse.click(x, y);
}

test("a user breaks and repairs the cluster in its picture, by pointer and keyboard", async ({
  open,
}) => {
  const created = await sandboxAt("plain-cluster", 20);
  const page = await open(`/sandboxes/${created.id}/drill`, { token: created.tokens.trainer });
  await node(page, "etcd-0").waitFor();
  const leader = await picture(page).locator("[data-condition=leading]").getAttribute("data-node");

  await clickLink(page, "etcd-0 etcd-1");
  await item(page, "Cut it").click();
  await ran(page, "chaos network partition --peers etcd-1 --nodes etcd-0");
  await picture(page).getByText("Link between etcd-0 and etcd-1: Cut").waitFor();

  await node(page, "etcd-1").press("Enter");
  await item(page, "Link to etcd-0…").press("Enter");
  await item(page, /^End the fault "cut the network links/).press("Enter");
  await picture(page).locator("[data-state=cut]").first().waitFor({ state: "detached" });

  await node(page, "etcd-3").click();
  await item(page, "Set its clock 30s back").click();
  await node(page, "etcd-3").getByText("30s behind").waitFor();

  await node(page, leader ?? "").click();
  await item(page, "Stop it").click();
  await ran(page, `chaos node crash --nodes ${leader}`);
  await node(page, leader ?? "")
    .getByText("was the leader")
    .waitFor();
  expect(await a11yViolations(page)).toEqual([]);
  await screenshot(page, "picture-broken");
});

/** The lines of labels that leave the picture, cover another line or hide a part of their text. */
function spoiledLabels(page: Page): Promise<string[]> {
  return picture(page).evaluate((room) => {
    const lines = [...room.querySelectorAll("[data-direction] > [data-kind], [data-system] p > *")];
    const bounds = room.getBoundingClientRect();
    const isSpoiled = (line: Element) => {
      const a = line.getBoundingClientRect();
      const covers = (b: DOMRect) =>
        Math.min(a.right - b.left, b.right - a.left, a.bottom - b.top, b.bottom - a.top) > 1;
      return (
        line.scrollWidth > line.clientWidth + 1 ||
        Math.min(a.left - bounds.left, bounds.right - a.right) < 0 ||
        Math.min(a.top - bounds.top, bounds.bottom - a.bottom) < 0 ||
        lines.some((other) => other !== line && covers(other.getBoundingClientRect()))
      );
    };
    return lines.filter(isSpoiled).map((line) => line.textContent);
  });
}

test("a partition moves no node, and every state stays whole", async ({ open }) => {
  const created = await sandboxAt("partition-and-skew", 10);
  const token = created.tokens.trainer;
  const page = await open(`/sandboxes/${created.id}/drill`, { token, width: 1440 });
  const places = () =>
    picture(page)
      .locator("[data-node]")
      .evaluateAll((nodes) => nodes.map((each) => each.getAttribute("style")));
  await picture(page).locator("[data-condition=leading]").waitFor();
  const before = await places();

  await runTo(created, 30);

  await picture(page).getByText("1 of 5, no majority").waitFor();
  await picture(page).getByText("pre-candidate").waitFor();
  expect(await places()).toEqual(before);
  for (const command of [
    "chaos time jump --by -30s --duration 10m --nodes etcd-1",
    "chaos node crash --nodes store-2",
  ]) {
    await callApi(`/api/sandboxes/${created.id}/commands`, token, { command });
  }
  await picture(page).locator("[data-condition=failed]").waitFor();
  for (const [width, colorScheme] of [
    [1440, "light"],
    [1024, "dark"],
  ] as const) {
    await page.setViewportSize({ width, height: 800 });
    await page.emulateMedia({ colorScheme });
    await node(page, "etcd-1").getByText("30s behind").waitFor();
    await expect.poll(() => spoiledLabels(page), { timeout: TIMEOUT_MILLIS }).toEqual([]);
    await screenshot(page, `picture-partition-${width}`);
  }
  expect(await a11yViolations(page)).toEqual([]);
});

soakTest("messages move only while time passes and motion is welcome", async ({ open }) => {
  const { id, tokens } = await sandboxAt("plain-cluster", 20);
  const page = await open(`/sandboxes/${id}/cluster`, { token: tokens.trainer });
  const frame = () =>
    picture(page)
      .locator("canvas")
      .evaluate((canvas: HTMLCanvasElement) => canvas.toDataURL());
  const isMoving = () =>
    page.evaluate(async () => {
      const canvas = document.querySelector<HTMLCanvasElement>("[aria-label=Picture] canvas");
      const frames = new Set<string | undefined>();
      for (let i = 0; i < 6; i++) {
        await new Promise(requestAnimationFrame);
        frames.add(canvas?.toDataURL());
      }
      // New data can change a still picture once.
      return frames.size > 3;
    });
  await frame();
  await page.emulateMedia({ reducedMotion: "no-preference" });
  expect(await isMoving()).toBe(false);

  await callApi(`/api/sandboxes/${id}/clock`, tokens.trainer, { action: "resume" });
  await expect.poll(isMoving, { timeout: 60_000 }).toBe(true);

  await page.emulateMedia({ reducedMotion: "reduce" });
  await expect.poll(isMoving, { timeout: 60_000 }).toBe(false);
});

soakTest("on-call gets the picture that the nodes report, and a page's chart", async ({ open }) => {
  const created = await sandboxAt("truth-crisis", 30, true);
  const page = await open(`/sandboxes/${created.id}/drill`, { token: created.tokens.onCall });
  await page.getByLabel("Your name").fill("ana");
  await page.getByRole("button", { name: "Join" }).click();
  await page.getByRole("link", { name: "Members with a leader" }).waitFor();

  await runTo(created, 200);

  await picture(page).getByText("No contact").first().waitFor();
  await page
    .getByRole("group", { name: /^Chart of / })
    .getByText("fires if")
    .first()
    .waitFor();
  expect(await picture(page).getByRole("button").count()).toBe(0);
  expect(await page.locator("header").first().innerText()).not.toContain(created.id);
  expect(await a11yViolations(page)).toEqual([]);
  await screenshot(page, "picture-on-call");
});
