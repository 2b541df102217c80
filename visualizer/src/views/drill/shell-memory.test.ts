// @vitest-environment jsdom
import { afterEach, expect, it, vi } from "vitest";
import { ShellMemory } from "./shell-memory";

afterEach(() => {
  vi.restoreAllMocks();
  sessionStorage.clear();
});

async function leave(owner: string, text = "secret\n"): Promise<ShellMemory> {
  const memory = new ShellMemory("drill", owner);
  memory.addLine("echo secret");
  memory.addOutput({ text, style: "out" });
  memory.addNotice();
  await Promise.resolve();
  return memory;
}

it("gives the same person their session, output and place among the notices", async () => {
  const { session } = await leave("ann");

  const reloaded = new ShellMemory("drill", "ann");

  expect(reloaded.session).toBe(session);
  expect(reloaded.printed).toEqual([{ text: "secret\n", style: "out" }]);
  expect(reloaded.noticesSeen).toBe(1);
});

it("gives another person nothing, and erases it", async () => {
  const { session } = await leave("ann");

  const other = new ShellMemory("drill", "bob");

  expect(other.session).not.toBe(session);
  expect(other.printed).toEqual([]);
  expect(Object.values(sessionStorage).join()).not.toContain("secret");
});

it("stores nothing after a sign-out", async () => {
  const memory = await leave("ann");
  sessionStorage.clear();

  memory.addOutput({ text: "late\n", style: "out" });
  await Promise.resolve();

  expect(sessionStorage).toHaveLength(0);
});

it("keeps the last whole lines of a long output", async () => {
  await leave("ann", `first\n${"a line of output\n".repeat(50_000)}last\n`);

  const text = new ShellMemory("drill", "ann").printed.map((each) => each.text).join("");

  expect(text).toMatch(/^(a line of output\n){1000,12000}last\n$/);
});

it("starts empty if the storage is damaged, and goes on if it is full", async () => {
  await leave("ann");
  sessionStorage.setItem("skew output drill", '{"printed": [');
  vi.spyOn(Storage.prototype, "setItem").mockImplementation(() => {
    throw new DOMException("full", "QuotaExceededError");
  });

  expect((await leave("ann", "new\n")).printed).toEqual([{ text: "new\n", style: "out" }]);
});
