// Builds the web UI and the manual's site for Maven: installs if the lockfile changed, bundles if a
// source changed, and copies the results to web/ and manual/ in the directory given as the argument
// (default: target/classes). The cache is in .build, which `mvn clean` keeps.
// With --install-only, it stops after the installation, which is all that the unit tests need.
// The launcher of a checkout does not wait for the manual: it sets SKEW_MANUAL=later, which leaves
// the manual out, and then passes --manual-only, which replaces site/ in the given directory.
import { execFileSync } from "node:child_process";
import { createHash } from "node:crypto";
import {
  cpSync,
  existsSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  renameSync,
  rmSync,
  writeFileSync,
} from "node:fs";
import { join } from "node:path";
import { parseArgs } from "node:util";
import { withLock } from "./lock.mjs";
import { stage } from "./manual/pages.mjs";

const { values: options, positionals } = parseArgs({
  options: { "install-only": { type: "boolean" }, "manual-only": { type: "boolean" } },
  allowPositionals: true,
});
const OUTPUT = positionals[0] ?? "target/classes";
const CONTRACT = "../simulator/http/src/main/resources/openapi.yaml";
const SOURCES = ["src", "index.html", "package.json", "vite.config.ts", "bundle.mjs", CONTRACT];
const MANUAL = [
  "manual/pages.mjs",
  "manual/.vitepress/config.mjs",
  "manual/.vitepress/theme/index.mjs",
];

function files(path) {
  return existsSync(path) && !path.includes(".")
    ? readdirSync(path, { recursive: true, withFileTypes: true })
        .filter((entry) => entry.isFile())
        .map((entry) => join(entry.parentPath, entry.name))
        .sort()
    : [path];
}

function hash(paths) {
  const sum = createHash("sha256");
  for (const file of paths.flatMap(files)) {
    sum.update(file).update(readFileSync(file));
  }
  return sum.digest("hex");
}

function runIfChanged(name, inputs, result, work) {
  const stamp = `.build/${name}.stamp`;
  const now = hash(inputs);
  if (!existsSync(result) || !existsSync(stamp) || readFileSync(stamp, "utf8") !== now) {
    rmSync(stamp, { force: true });
    work();
    writeFileSync(stamp, now);
  }
}

function npm(...args) {
  execFileSync("npm", args, { stdio: "inherit", shell: process.platform === "win32" });
}

let part = "web UI";

function install() {
  if (Number.parseInt(process.versions.node) < 20) {
    throw new Error(`Node.js 20 or later is required; found ${process.versions.node}`);
  }
  runIfChanged("install", ["package-lock.json"], "node_modules", () => npm("ci"));
}

function bundle() {
  install();
  runIfChanged("bundle", ["package-lock.json", ...SOURCES], ".build/web", () =>
    npm("run", "build"),
  );
  cpSync(".build/web", join(OUTPUT, "web"), { recursive: true });
}

function remove(path) {
  rmSync(path, { recursive: true, force: true });
}

/** A running server may read the target, so the new site takes its place at once. */
function bundleManual(target) {
  const pages = stage();
  runIfChanged("manual", ["package-lock.json", ...MANUAL, ...pages], ".build/manual", () =>
    npm("exec", "--", "vitepress", "build", "manual"),
  );
  const [next, old] = [`${target}.new`, `${target}.old`];
  [next, old].forEach(remove);
  cpSync(".build/manual", next, { recursive: true });
  if (existsSync(target)) {
    renameSync(target, old);
  }
  renameSync(next, target);
  remove(old);
}

/** It has a lock of its own, so that no build of the web UI waits for it. */
async function buildManual(target) {
  part = "manual";
  await withLock(".build/manual.lock", () => bundleManual(target));
}

async function build() {
  mkdirSync(".build", { recursive: true });
  if (options["manual-only"]) {
    await buildManual(join(OUTPUT, "site"));
    return;
  }
  ["web", "manual"].forEach((directory) => remove(join(OUTPUT, directory)));
  // The visualizer and simulator modules both run this script, possibly at the same time.
  await withLock(".build/lock", options["install-only"] ? install : bundle);
  // The manual comes last, so that its failure leaves the web UI in place.
  if (!options["install-only"] && process.env.SKEW_MANUAL !== "later") {
    await buildManual(join(OUTPUT, "manual"));
  }
}

try {
  await build();
} catch (failure) {
  console.error(`The ${part} could not be built: ${failure.message}`);
  // With SKEW_PAGE=optional, the build continues without that part.
  process.exitCode = process.env.SKEW_PAGE === "optional" ? 0 : 1;
}
