// Runs the browser tests (`npm run look`) against the server at SKEW_SERVER.
import { startVitest } from "vitest/node";
import { findChromium } from "./chromium.mjs";

const browser = findChromium();
if (browser === undefined) {
  console.error("Chromium not found; install it or set SKEW_BROWSER to its path");
  process.exit(3);
}
process.env.SKEW_BROWSER = browser;
const vitest = await startVitest("test", process.argv.slice(2), {
  config: "vitest.browser.config.ts",
  watch: false,
});
await vitest.close();
