// @vitest-environment jsdom
import { Terminal } from "@xterm/xterm";
import { expect, it, vi } from "vitest";
import { identityWith } from "../../api/tokens";
import { rewindShell, shellOf } from "./shell";
import { ShellMemory } from "./shell-memory";

it("disposes of a rewound terminal and runs none of its waiting commands", async () => {
  const fetched = vi
    .spyOn(globalThis, "fetch")
    .mockImplementation(() => Promise.resolve(Response.json({ prompt: "$ " })));
  const dispose = vi.spyOn(Terminal.prototype, "dispose");
  const shell = shellOf("lesson", { path: { id: "lesson" } });
  shell.element.scrollIntoView = () => undefined;
  shell.type("wait");
  vi.useFakeTimers();

  rewindShell("lesson", { path: { id: "lesson" } }, 1);
  await vi.runAllTimersAsync();
  vi.useRealTimers();

  expect(dispose).toHaveBeenCalledOnce();
  expect(fetched).toHaveBeenCalledOnce();
  vi.restoreAllMocks();
});

it("keeps no complaint about the requests that a reload breaks off", async () => {
  const fetched = vi
    .spyOn(globalThis, "fetch")
    .mockImplementation((_, request) =>
      request?.method === "POST" && fetched.mock.calls.length < 3
        ? Promise.reject(new TypeError("Failed to fetch"))
        : Promise.resolve(Response.json({ prompt: "$ ", chunks: [{ stream: "out", text: "up" }] })),
    );

  const { memory } = shellOf("broken", { path: { id: "broken" } });
  await vi.waitUntil(() => memory.printed.some(({ text }) => text.includes("up")));

  expect(memory.printed.filter(({ style }) => style === "err")).toEqual([]);
  vi.restoreAllMocks();
});

it("follows a command after a reload instead of sending it again", async () => {
  const left = new ShellMemory("reloaded", identityWith(undefined));
  left.addOutput({ text: "$ sleep 60; echo done\n", style: "out" });
  left.setRunning(true);
  await Promise.resolve();
  const reply = { prompt: "$ ", chunks: [{ stream: "out", text: "finished\n" }] };
  const fetched = vi
    .spyOn(globalThis, "fetch")
    .mockImplementation(() => Promise.resolve(Response.json(reply)));

  const { memory } = shellOf("reloaded", { path: { id: "reloaded" } });
  await vi.waitUntil(() => !memory.isRunning);

  expect(memory.printed.map(({ text }) => text).join("")).toMatch(/^\$ sleep 60.*finished\n$/s);
  expect(fetched.mock.calls.filter(([, request]) => request?.method === "POST")).toEqual([
    [expect.stringMatching(/shell\/continue$/), expect.anything()],
  ]);
  vi.restoreAllMocks();
});
