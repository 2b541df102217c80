import { beforeAll, describe, expect } from "vitest";
import { VIEWS } from "../src/app/views";
import { barriers, drawn, picture, soakTest, test } from "./browser";
import { ask, type Made, sandboxAt } from "./server";

/** In the middle of all four faults. */
const CRISIS_SECONDS = 300;

let crisis: Made;
let commands: string[];

beforeAll(async () => {
  crisis = await sandboxAt("truth-crisis", CRISIS_SECONDS, true);
  const { faults } = await ask<{ faults: { command: string }[] }>(
    `/api/sandboxes/${crisis.id}/drill/score`,
    crisis.tokens.trainer,
  );
  commands = faults.map((fault) => fault.command);
});

describe.each(VIEWS)("$title", ({ name }) => {
  const path = () => `/sandboxes/${crisis.id}/${name}`;

  soakTest.for(["trainer", "onCall"] as const)(
    "everybody can read it: %s",
    async (role, { open }) => {
      const page = await open(path(), { token: crisis.tokens[role] });
      await drawn(page);
      await picture(page, `${name}-${role}-light`);
      expect(await barriers(page)).toEqual([]);

      await page.emulateMedia({ colorScheme: "dark" });
      await picture(page, `${name}-${role}-dark`);
      expect(await barriers(page, "color-contrast")).toEqual([]);
    },
  );

  test("it fits a phone", async ({ open }) => {
    const page = await open(path(), { width: 390, token: crisis.tokens.trainer });
    await drawn(page);
    await picture(page, `${name}-phone`);

    expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBeLessThanOrEqual(
      390,
    );
  });

  test("people on call find no truth behind it", async ({ open }) => {
    expect(commands).not.toEqual([]);
    const page = await open("/healthz");
    const heard: Promise<string>[] = [];
    page.on("response", (response) => {
      // A stream of events never ends; what it tells to whom is the server's own test.
      if (response.headers()["content-type"] !== "text/event-stream") {
        heard.push(response.text().catch(() => ""));
      }
    });

    await page.goto(new URL(`${path()}#token=${crisis.tokens.onCall}`, page.url()).href);
    await drawn(page);

    const stored = await page.evaluate(() =>
      [localStorage, sessionStorage].flatMap((each) => Object.entries(each)).join("\n"),
    );
    const everything = [await page.content(), stored, ...(await Promise.all(heard))].join("\n");
    expect(everything).toContain(crisis.id);
    expect(everything).not.toContain(crisis.tokens.trainer);
    expect(commands.filter((command) => everything.includes(command))).toEqual([]);
  });
});

test("a trainer sees how a write becomes safe, also while time stands still", async ({ open }) => {
  const { id, tokens } = await sandboxAt("truth-crisis", 40, true);
  const path = `/sandboxes/${id}/cluster`;
  const note = /writes .*; safe after \d.*ms, when (store|etcd)-\d.* had it too/;

  const page = await open(path, { token: tokens.trainer });
  await page.getByText(note).waitFor();
  await page.getByLabel("Selected node").selectOption("etcd-0");
  await page.getByText(/etcd-0 writes entry \d+;/).waitFor();
  await picture(page, "cluster-write");

  const other = await open(path, { token: tokens.onCall });
  await drawn(other);
  expect(await other.getByText("Write in slow motion").count()).toBe(0);
});

test("a trainer breaks the cluster and mends it, without a word to type", async ({ open }) => {
  const { id, tokens } = await sandboxAt("plain-cluster", 10);
  const page = await open(`/sandboxes/${id}/cluster`, { token: tokens.trainer });
  await drawn(page);
  const panel = page.locator("section", { has: page.getByRole("heading", { name: "Inject a fault" }) });
  const deeds = await panel.locator("button[title]").all();
  expect(deeds.length).toBeGreaterThan(1);

  for (const deed of deeds) {
    await deed.click();
    const command = (await deed.getAttribute("title")) ?? "";
    await panel.getByRole("status").getByText(command, { exact: true }).waitFor();
    expect(await panel.getByRole("status").textContent()).toMatch(/ on etcd-/);
  }

  const { faults } = await ask<{ faults: { to: number | null }[] }>(
    `/api/sandboxes/${id}/faults`,
    tokens.trainer,
  );
  expect(faults.length).toBeGreaterThanOrEqual(deeds.length - 1);
  expect(faults.filter(({ to }) => to === null)).toEqual([]);
});
