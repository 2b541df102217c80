import { AxeBuilder } from "@axe-core/playwright";
import { expect } from "vitest";
import { screenshot, soakTest, test } from "./browser";

test("a scenario is previewed and started", async ({ open }) => {
  const page = await open("/editor");
  await page.getByText("Preview").waitFor();
  await screenshot(page, "editor-light");
  const { violations } = await new AxeBuilder({ page }).analyze();
  expect(violations.map(({ id }) => id)).toEqual([]);

  await page.getByRole("button", { name: "Start" }).click();
  await page.getByRole("navigation", { name: "Views" }).waitFor();

  expect(await page.title()).toContain("my-scenario");
});

soakTest("errors are shown in the editor", async ({ open }) => {
  const page = await open("/editor", { theme: "dark" });
  await page.getByText("Preview").waitFor();

  await page.getByRole("textbox", { name: "Scenario" }).click();
  await page.keyboard.press("Control+Home");
  await page.keyboard.type("dura");
  await page.keyboard.press("Control+Space");
  await page.getByText("Run length in virtual time.").waitFor();
  await page.waitForTimeout(100); // the editor ignores Enter just after the completion list opens
  await page.keyboard.press("Enter");
  await page.keyboard.type("long\n");

  await page.getByText("must be a duration").first().waitFor();
  expect(await page.getByRole("button", { name: "Start" }).isDisabled()).toBe(true);
  await screenshot(page, "editor-mistake-dark");
});

soakTest("a fault command is completed across spaces", async ({ open }) => {
  const page = await open("/editor");
  await page.getByText("Preview").waitFor();
  const editor = page.getByRole("textbox", { name: "Scenario" });

  await editor.click();
  await page.keyboard.press("Control+A");
  await page.keyboard.press("Delete");
  await page.keyboard.insertText("timeline:\n  - at: 1s\n    fault: ");
  await page.keyboard.type("chaos node pa");
  const option = page.getByRole("option", { name: "chaos node pause" });
  await option.waitFor();
  await screenshot(page, "editor-completion");
  await option.click();

  expect(await editor.innerText()).toMatch(/fault: chaos node pause\b/);
});

soakTest("a built-in scenario opens as a template", async ({ open }) => {
  const page = await open("/editor?from=incidents%2Fgithub-2018");

  await page.getByText("github-2018", { exact: true }).waitFor();

  expect(new URL(page.url()).search).toBe("");
});
