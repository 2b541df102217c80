import react from "@vitejs/plugin-react";
import { defineConfig } from "vitest/config";

const server = process.env["SKEW_SERVER"] ?? "http://localhost:8321";

export default defineConfig({
  // Assets refer to each other by relative URLs. The server adds its base path to the document.
  base: "./",
  plugins: [react()],
  // The server inserts a fresh nonce into every document that it serves.
  html: { cspNonce: "%NONCE%" },
  build: {
    outDir: ".build/web",
    emptyOutDir: true,
    modulePreload: { polyfill: false },
    chunkSizeWarningLimit: 1500,
    // The source of the third-party notices and the SBOM in the archive.
    license: { fileName: "licenses.json" },
  },
  server: {
    proxy: {
      // The server accepts only same-origin requests.
      "/api": { target: server, ws: true, changeOrigin: true, headers: { Origin: server } },
      "/docs": { target: server, changeOrigin: true },
      "/manual": { target: server, changeOrigin: true },
      "/operations": { target: server, changeOrigin: true },
    },
  },
  test: {
    include: ["src/**/*.test.{ts,tsx}", "manual/*.test.mjs"],
    pool: "threads",
    isolate: false,
    // Node.js cannot load the ES modules of this package unless they are bundled.
    deps: { optimizer: { ssr: { enabled: true, include: ["@grafana/data"] } } },
  },
});
