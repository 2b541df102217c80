import { readdirSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { adapt, anchor, FORWARDING_PAGES, pages, ROOT, sidebar } from "./pages.mjs";

const links = (items) => items.flatMap((item) => [item.link ?? [], links(item.items ?? [])].flat());

test("every page is in the sidebar once", () => {
  const written = readdirSync(join(ROOT, "docs"), { recursive: true, encoding: "utf8" })
    .filter((file) => file.endsWith(".md") && !/^(example[\w-]*|extending)\//.test(file))
    .filter((file) => !FORWARDING_PAGES.includes(`docs/${file}`))
    .map((file) => `/${file}`);
  const listed = links(sidebar());

  expect(written.filter((page) => !listed.includes(page))).toEqual([]);
  expect(new Set(listed).size).toBe(pages().length);
});

test.each([
  ["`skew tune --system`", "skew-tune---system"],
  ["1. Write it: rules & routes", "1-write-it-rules--routes"],
  ["pg_stat_activity (Größe)", "pg_stat_activity-größe"],
])("the heading %s has GitHub's anchor", (heading, expected) => {
  expect(anchor(heading)).toBe(expected);
});

test.each([
  ["[a](../alerts/names.md#signals)", "[a](./../alerts/names.md#signals)", []],
  ["[`a[0]`](../../ARCHITECTURE.md)", "[`a[0]`](./../ARCHITECTURE.md)", []],
  ["[a](../checks)", "[a](./../checks/README.md)", []],
  ["![a](../k9s.svg)", "![a](./../k9s.svg)", ["docs/k9s.svg"]],
  [
    "[a](../example/rules.yml)",
    "[a](./../files/docs/example/rules.yml.txt)",
    ["docs/example/rules.yml"],
  ],
  ["[a](../../pom.xml), [b](none.md), ![c](none.png)<!-- d -->", "a, b, c", []],
  ["`[a](b)` [c](#d)\n```\n[e](f)\n```", "`[a](b)` [c](#d)\n```\n[e](f)\n```", []],
])("%s is adapted to the site", (markdown, expected, files) => {
  const included = [];

  expect(adapt("docs/guides/a.md", markdown, (file) => included.push(file))).toBe(expected);
  expect(included).toEqual(files);
});
