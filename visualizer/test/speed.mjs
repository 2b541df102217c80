// How soon the page is there, how smoothly it moves, and whether it keeps what it need not:
// `node test/speed.mjs MINUTES`, beside the server that SKEW_SERVER names. Each line says what was
// measured, what it came to and what was aimed at, with tabs between them.
/* global document, fetch, performance, requestAnimationFrame */
import process from "node:process";
import { chromium } from "playwright-core";
import { findChromium } from "./chromium.mjs";

const SERVER = process.env.SKEW_SERVER ?? "http://127.0.0.1:8321";
const MINUTES = Number(process.argv[2] ?? 10);
const group = (stores) => `
name: group
duration: 12h
topology:
  nodes:
    - { role: etcd, count: 5 }
    - { role: client }
    ${stores ? `- { role: store, count: ${stores} }` : ""}
workloads:
  - { name: config, target: consensus, open: { rate: 10/s, sessions: 10 },
      keys: { count: 50 }, mix: { linearizable: 1, write: 1 } }
`;

const executablePath = findChromium();
if (executablePath === undefined) {
  console.error("SKIPPED: there is no Chromium");
  process.exit(0);
}

const browser = await chromium.launch({ executablePath });
const made = await found(group(0), 10);
await firstView("/scenarios", "the catalog");
await firstView(`/sandboxes/${made.id}/cluster#token=${made.tokens.trainer}`, "a running cluster");
const page = await open(made);
say("5 nodes at 10x", await frames(page), "at least 50 frames/s");
const crowd = await open(await found(group(994), 1));
say("1,000 nodes at 1x", await frames(crowd), "at least 30 frames/s");
await crowd.close();
await memory(page);
await browser.close();

async function found(scenario, speed) {
  const response = await fetch(`${SERVER}/api/sandboxes`, {
    method: "POST",
    body: JSON.stringify({ scenario, seed: 42, speed }),
  });
  if (!response.ok) {
    throw new Error(await response.text());
  }
  return response.json();
}

/** From the request until the heading and what it stands above are drawn; nothing is cached. */
async function firstView(path, name) {
  const millis = [];
  let bytes = 0;
  for (let i = 0; i < 11; i++) {
    const context = await browser.newContext({ viewport: { width: 1280, height: 800 } });
    const page = await context.newPage();
    const began = performance.now();
    await page.goto(SERVER + path, { waitUntil: "commit" });
    await page.locator("main h2").first().waitFor();
    await page.waitForFunction(() => document.querySelector("main [aria-busy=true]") === null);
    millis.push(performance.now() - began);
    bytes = await page.evaluate(() =>
      performance
        .getEntriesByType("resource")
        .filter((each) => each.name.endsWith(".js"))
        .reduce((sum, each) => sum + each.encodedBodySize, 0),
    );
    await context.close();
  }
  millis.sort((a, b) => a - b);
  say(`first load of ${name}, cold cache`, `median ${whole(millis[5])} ms`, "at most 1,500 ms");
  say(`script for ${name}, compressed`, kilo(bytes), "at most 600 kB");
}

async function open({ id, tokens }) {
  const page = await browser.newPage({ viewport: { width: 1280, height: 800 } });
  await page.goto(`${SERVER}/sandboxes/${id}/cluster#token=${tokens.trainer}`);
  await page.locator("main h2").first().waitFor();
  return page;
}

async function frames(page) {
  await page.bringToFront();
  await page.waitForTimeout(5_000);
  const lengths = await page.evaluate(
    () =>
      new Promise((resolve) => {
        const lengths = [];
        const began = performance.now();
        let last = began;
        const next = (now) => {
          lengths.push(now - last);
          last = now;
          if (now - began < 20_000) {
            requestAnimationFrame(next);
          } else {
            resolve(lengths.slice(1));
          }
        };
        requestAnimationFrame(next);
      }),
  );
  const seconds = lengths.reduce((sum, each) => sum + each, 0) / 1_000;
  const slow = lengths.sort((a, b) => a - b)[Math.floor(lengths.length * 0.99)];
  return `${(lengths.length / seconds).toFixed(0)} frames/s, p99 ${slow.toFixed(0)} ms`;
}

/** What is left after collecting garbage, every minute. */
async function memory(page) {
  await page.bringToFront();
  const devtools = await page.context().newCDPSession(page);
  await devtools.send("Performance.enable");
  const kept = [];
  for (let minute = 0; minute <= MINUTES; minute++) {
    if (minute > 0) {
      await page.waitForTimeout(60_000);
    }
    await devtools.send("HeapProfiler.collectGarbage");
    const { metrics } = await devtools.send("Performance.getMetrics");
    kept.push(metrics.find((each) => each.name === "JSHeapUsedSize").value);
  }
  const some = kept.filter((_, i) => i % Math.ceil(MINUTES / 6) === 0 || i === MINUTES);
  say(`memory over ${MINUTES} minutes`, some.map(kilo).join(", "), "no growth");
}

function kilo(bytes) {
  return `${whole(bytes / 1_000)} kB`;
}

function whole(number) {
  return number.toLocaleString("en", { maximumFractionDigits: 0 });
}

function say(...words) {
  console.log(words.join("\t"));
}
