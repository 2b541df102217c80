// Finds the browser in SKEW_BROWSER, on the PATH or in the default macOS location.
import { existsSync } from "node:fs";
import { delimiter, join } from "node:path";
import process from "node:process";

// The headless shell comes first because it opens pages faster.
const NAMES = [
  "chromium-headless-shell",
  "chromium",
  "chromium-browser",
  "google-chrome",
  "google-chrome-stable",
];

/** The path of the executable, or undefined. */
export function findChromium() {
  const directories = (process.env.PATH ?? "").split(delimiter);
  return [
    process.env.SKEW_BROWSER,
    ...NAMES.flatMap((name) => directories.map((directory) => join(directory, name))),
    "/Applications/Google Chrome.app/Contents/MacOS/Google Chrome",
  ].find((each) => each !== undefined && existsSync(each));
}
