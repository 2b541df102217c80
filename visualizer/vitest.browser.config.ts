import { defineConfig } from "vitest/config";

/** Browser tests of the web UI of the running server at SKEW_SERVER. */
export default defineConfig({
  test: {
    include: [process.env["SKEW_PICTURES"] ? "test/pictures.ts" : "test/**/*.e2e.ts"],
    // Timeouts only end tests that hang, so they allow for a busy machine.
    testTimeout: 600_000,
    hookTimeout: 300_000,
    expect: { poll: { timeout: 120_000, interval: 200 } },
    isolate: false, // all files share one browser
    fileParallelism: false, // they share the machine with the server
  },
});
