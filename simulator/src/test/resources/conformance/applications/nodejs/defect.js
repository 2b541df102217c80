// The defects of a bad release, switched in place by a file.
import { readFileSync } from "node:fs";
import { setTimeout as sleep } from "node:timers/promises";

const leaked = [];
const retained = [];
let defect;
let blocks = false;

function read() {
  defect = JSON.parse(readFileSync(`${process.env.WORK}/defect.json`, "utf8"));
  if (defect.retain === 0) {
    retained.length = 0;
  }
  if (defect.leak === 0) {
    leaked.splice(0).forEach((connection) => connection.release());
  }
}

read();
setInterval(read, 250);

// Only this stack has an event loop, so a signal switches its defect.
process.on("SIGUSR2", () => {
  blocks = !blocks;
});

/** Stops the event loop as synchronous work does, but without using the CPU. */
export function block() {
  if (blocks) {
    Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 700);
  }
}

export async function work(millis) {
  if (defect.retain > 0) {
    // Unlike a Buffer, an array is on the heap.
    const numbers = [];
    numbers.length = defect.retain / Float64Array.BYTES_PER_ELEMENT;
    retained.push(numbers.fill(0));
  }
  await sleep(millis * defect.slow);
  if (Math.random() < defect.fail) {
    throw new Error("bad release");
  }
}

export async function leak(pool) {
  if (Math.random() < defect.leak) {
    leaked.push(await pool.connect());
  }
}
