// Measures load time, frame rate and memory growth against the server at SKEW_SERVER: `node
// test/speed.mjs MINUTES`. Prints each metric and its result, separated by a tab.
/* global document, fetch, performance, requestAnimationFrame */
import process from "node:process";
import { chromium } from "playwright-core";
import { findChromium } from "./chromium.mjs";

const SERVER = process.env.SKEW_SERVER ?? "http://127.0.0.1:8321";
const MINUTES = Number(process.argv[2] ?? 10);
const scenarioWith = (stores) => `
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
const created = await createSandbox(scenarioWith(0), 10);
await measureLoad("/scenarios", "the catalog");
await measureLoad(
  `/sandboxes/${created.id}/cluster#token=${created.tokens.trainer}`,
  "a running cluster",
);
const page = await open(created);
report("5 nodes at 10x", await measureFrames(page));
// An open page keeps animating, and a trace counts the paints of all pages.
await page.close();
await measureFifty();
const largePage = await open(await createSandbox(scenarioWith(994), 1));
report("1,000 nodes at 1x", await measureFrames(largePage));
await largePage.close();
await measureMemory(await open(created));
await browser.close();

async function createSandbox(scenario, speed) {
  const response = await fetch(`${SERVER}/api/sandboxes`, {
    method: "POST",
    body: JSON.stringify({ scenario, seed: 42, speed }),
  });
  if (!response.ok) {
    throw new Error(await response.text());
  }
  return response.json();
}

/** Measures the time from the request until the view has rendered, with a cold cache. */
async function measureLoad(path, name) {
  const millis = [];
  let bytes = 0;
  for (let i = 0; i < 11; i++) {
    const context = await browser.newContext({ viewport: { width: 1280, height: 800 } });
    const page = await context.newPage();
    const startMillis = performance.now();
    await page.goto(SERVER + path, { waitUntil: "commit" });
    await page.locator("main h2").first().waitFor();
    await page.waitForFunction(() => document.querySelector("main [aria-busy=true]") === null);
    millis.push(performance.now() - startMillis);
    bytes = await page.evaluate(() =>
      performance
        .getEntriesByType("resource")
        .filter((each) => each.name.endsWith(".js"))
        .reduce((sum, each) => sum + each.encodedBodySize, 0),
    );
    await context.close();
  }
  millis.sort((a, b) => a - b);
  report(`first load of ${name}, cold cache`, `median ${rounded(millis[5])} ms`);
  report(`script for ${name}, compressed`, kilobytes(bytes));
}

async function open({ id, tokens }) {
  const page = await browser.newPage({ viewport: { width: 1280, height: 800 } });
  await page.goto(`${SERVER}/sandboxes/${id}/cluster#token=${tokens.trainer}`);
  await page.locator("main h2").first().waitFor();
  return page;
}

/** The picture of 50 nodes with a partition and lossy links, running and then paused. */
async function measureFifty() {
  const sandbox = await createSandbox(scenarioWith(44), 1);
  const post = (route, body) =>
    fetch(`${SERVER}/api/sandboxes/${sandbox.id}/${route}`, {
      method: "POST",
      headers: { Authorization: `Bearer ${sandbox.tokens.trainer}` },
      body: JSON.stringify(body),
    });
  await post("commands", { command: "chaos network partition --nodes minority" });
  await post("commands", { command: "chaos network loss --probability 20% --nodes 2" });
  const page = await open(sandbox);
  report("50 nodes at 1x", await measureFrames(page));
  await post("clock", { action: "pause" });
  report("50 nodes, paused", await measureDrawing(page));
  await page.close();
}

/** Counts what the page paints in 20 seconds, after it has shown the last change. */
async function measureDrawing(page) {
  await page.waitForTimeout(10_000);
  await browser.startTracing(page, { categories: ["devtools.timeline"] });
  await page.waitForTimeout(20_000);
  const { traceEvents } = JSON.parse((await browser.stopTracing()).toString());
  const count = (name) => traceEvents.filter((event) => event.name === name).length;
  return `${count("Paint")} paints and ${count("FireAnimationFrame")} animation frames in 20 s`;
}

async function measureFrames(page) {
  await page.bringToFront();
  await page.waitForTimeout(5_000);
  const lengths = await page.evaluate(
    () =>
      new Promise((resolve) => {
        const lengths = [];
        const startMillis = performance.now();
        let last = startMillis;
        const next = (now) => {
          lengths.push(now - last);
          last = now;
          if (now - startMillis < 20_000) {
            requestAnimationFrame(next);
          } else {
            resolve(lengths.slice(1));
          }
        };
        requestAnimationFrame(next);
      }),
  );
  const seconds = lengths.reduce((sum, each) => sum + each, 0) / 1_000;
  const p99 = lengths.sort((a, b) => a - b)[Math.floor(lengths.length * 0.99)];
  return `${(lengths.length / seconds).toFixed(0)} frames/s, p99 ${p99.toFixed(0)} ms`;
}

/** Measures the heap after garbage collection, once a minute. */
async function measureMemory(page) {
  await page.bringToFront();
  const devtools = await page.context().newCDPSession(page);
  await devtools.send("Performance.enable");
  const heapSizes = [];
  for (let minute = 0; minute <= MINUTES; minute++) {
    if (minute > 0) {
      await page.waitForTimeout(60_000);
    }
    await devtools.send("HeapProfiler.collectGarbage");
    const { metrics } = await devtools.send("Performance.getMetrics");
    heapSizes.push(metrics.find((each) => each.name === "JSHeapUsedSize").value);
  }
  const some = heapSizes.filter((_, i) => i % Math.ceil(MINUTES / 6) === 0 || i === MINUTES);
  report(`memory over ${MINUTES} min`, some.map(kilobytes).join(", "));
}

function kilobytes(bytes) {
  return `${rounded(bytes / 1_000)} kB`;
}

function rounded(number) {
  return number.toLocaleString("en", { maximumFractionDigits: 0 });
}

function report(...columns) {
  console.log(columns.join("\t"));
}
