import { defineConfig } from "vitest/config";

/** Tests in a real browser, of the page that a running server hands out: SKEW_SERVER says where. */
export default defineConfig({
  test: {
    include: ["test/**/*.e2e.ts"],
    testTimeout: 60_000,
    hookTimeout: 60_000,
    isolate: false, // all files share one browser
    fileParallelism: false, // they share the machine with the server
  },
});
