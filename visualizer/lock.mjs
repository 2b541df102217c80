// A lock between processes. It guards `npm ci`, so it cannot come from a package.
import { readFileSync, rmSync, writeFileSync } from "node:fs";
import { setTimeout } from "node:timers/promises";

const TIMEOUT_MILLIS = 600_000;

/** Runs `work` while holding the lock file, which contains the ID of the owning process. */
export async function withLock(file, work) {
  const deadline = Date.now() + TIMEOUT_MILLIS;
  while (!tryLock(file)) {
    if (isStale(file)) {
      rmSync(file, { force: true });
    } else if (Date.now() > deadline) {
      throw new Error(`timed out waiting for ${file}; delete it if no other build is running`);
    }
    await setTimeout(200);
  }
  try {
    work();
  } finally {
    rmSync(file, { force: true });
  }
}

function tryLock(file) {
  try {
    writeFileSync(file, String(process.pid), { flag: "wx" });
    return true;
  } catch (error) {
    if (error.code !== "EEXIST") {
      throw error;
    }
    return false;
  }
}

function isStale(file) {
  try {
    process.kill(Number.parseInt(readFileSync(file, "utf8")), 0);
    return false;
  } catch (error) {
    return error.code === "ESRCH";
  }
}
