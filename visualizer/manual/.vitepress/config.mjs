import { mkdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { anchor, sidebar, STAGE } from "../pages.mjs";

/** The server replaces this with the site's path. */
const BASE = "/__manual__/";
const OUTPUT = join(STAGE, "../manual");

export default {
  title: "Skew",
  description: "The manual of Skew",
  base: BASE,
  srcDir: STAGE,
  outDir: OUTPUT,
  cacheDir: join(STAGE, "../manual-cache"),
  head: [["link", { rel: "icon", href: `${BASE}icon.svg` }]],
  metaChunk: true,
  // Pages enter the search index in a fixed order, so that the build is reproducible.
  buildConcurrency: 1,
  // The links of the Markdown files are tested where they are written.
  ignoreDeadLinks: true,
  markdown: {
    // Angle brackets, braces and colons are text, as on GitHub.
    html: false,
    attrs: { disable: true },
    anchor: { slugify: anchor },
    languages: [{ name: "promql", scopeName: "source.promql", patterns: [], repository: {} }],
    config(markdown) {
      markdown.disable("emoji");
      const render = markdown.render.bind(markdown);
      markdown.render = (...source) => `<div v-pre>${render(...source)}</div>`;
    },
  },
  themeConfig: {
    logo: "/icon.svg",
    sidebar: sidebar(),
    outline: [2, 3],
    search: { provider: "local", options: { detailedView: true } },
  },
  vite: { build: { chunkSizeWarningLimit: 3000 } },
  /** Moves inline scripts into files, because the server's Content-Security-Policy forbids them. */
  transformHtml(html) {
    return html.replace(/<script id="([\w-]+)">(.*?)<\/script>/gs, (_, id, code) => {
      mkdirSync(OUTPUT, { recursive: true });
      writeFileSync(join(OUTPUT, `${id}.js`), code);
      return `<script src="${BASE}${id}.js"></script>`;
    });
  },
};
