import { readdirSync, readFileSync } from "node:fs";
import { expect, test } from "vitest";

const STRAY_VALUES = [
  // A size in pixels. One that follows its container, in em or with clamp(), is allowed.
  /^\s*font(-size)?: [\d.]+(px|pt|rem)/,
  /:.*(#[\da-f]{3,8}\b|\b(rgba?|hsla?|oklch)\()/i,
  /^\s*(color|background|background-color|fill|stroke): (white|black|red|green|blue|gr[ae]y)\b/,
];

const strays = (css: string) =>
  css.split("\n").filter((line) => STRAY_VALUES.some((pattern) => pattern.test(line)));

test("style sheets take their font sizes and colors from page.css", () => {
  const sheets = readdirSync("src", { recursive: true, encoding: "utf8" }).filter((file) =>
    file.endsWith(".module.css"),
  );
  const found = sheets.flatMap((file) =>
    strays(readFileSync(`src/${file}`, "utf8")).map((line) => `${file}: ${line.trim()}`),
  );
  expect(sheets).not.toEqual([]);
  expect(found).toEqual([]);
});

test.each([
  "font-size: 14px;",
  "font: 12px var(--mono);",
  "border: 1px solid #ccc;",
  "background: rgb(0 0 0 / 15%);",
  "color: white;",
])("%s is a stray value", (line) => {
  expect(strays(line)).toEqual([line]);
});
