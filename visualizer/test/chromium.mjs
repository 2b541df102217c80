// Where the browser is: SKEW_BROWSER says so, or it is on the PATH, or where macOS keeps it.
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

/** The path of a program, or undefined. */
export function findChromium() {
  const folders = (process.env.PATH ?? "").split(delimiter);
  return [
    process.env.SKEW_BROWSER,
    ...NAMES.flatMap((name) => folders.map((folder) => join(folder, name))),
    "/Applications/Google Chrome.app/Contents/MacOS/Google Chrome",
  ].find((each) => each !== undefined && existsSync(each));
}
