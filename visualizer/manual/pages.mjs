// Selects the pages of the manual, and copies them with the files that they link to into the
// generator's source directory. It runs before `npm ci`, so it imports no package.
import {
  cpSync,
  existsSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  rmSync,
  statSync,
  writeFileSync,
} from "node:fs";
import { dirname, join, posix } from "node:path";
import { fileURLToPath } from "node:url";

export const ROOT = fileURLToPath(new URL("../..", import.meta.url));
export const STAGE = join(ROOT, "visualizer/.build/pages");

/** Pages relative to docs/. A folder stands for its pages: `a/*` in line, and `a/` collapsed. */
const SECTIONS = {
  Start: "index install concepts",
  Guides:
    "guides/validate-alerts guides/train-on-call guides/replay-incident guides/http-control guides/pekko-cluster",
  Simulation:
    "simulation/running simulation/search simulation/scenarios simulation/remedies simulation/lost-writes simulation/lost-updates simulation/measures ../scenarios/README simulation/telemetry simulation/sql simulation/assessments",
  Systems:
    "systems/services systems/kubernetes systems/etcd systems/postgres systems/mysql systems/store systems/pekko systems/pekko-monitoring systems/pekko-operations systems/hosts systems/network systems/time",
  Alerts:
    "alerts/rules alerts/audit alerts/history alerts/drafts alerts/names alerts/map alerts/tuning alerts/ci checks/ verdicts/",
  Training:
    "training/lessons training/drills training/shell training/courses training/runbooks training/readiness training/game-days training/own-tools training/agents",
  Incidents:
    "incidents/steps incidents/import incidents/metrics incidents/action-items ../scenarios/incidents/README",
  Server:
    "server/web-ui server/http server/own-monitoring server/hosting server/people server/sizing ../SECURITY",
  "Releases and evidence": "upgrading ../CHANGELOG fidelity published-results ../benchmarks/README",
  Reference: "reference/* ../scenarios/reference",
  "Operations handbook": "operations/*",
  Development: "../ARCHITECTURE ../CONTRIBUTING development/*",
};

/** Pages that only lead on to others, because reports of a release link to them. */
export const FORWARDING_PAGES = ["docs/audit.md"];

/** Code, which stays as it is, or a comment, or a link or image with its text and target. */
const SYNTAX =
  /^ *(`{3,})[^]*?^ *\1|(`+)(?!`)[^]*?\2|(<!--[^]*?-->)|(!?)\[((?:[^[\]`]|`[^`]*`|\[[^[\]]*\])*)\]\(([^)\s]+)\)/gm;

/** Files that are shown as plain text when a page links to them. */
const EXAMPLE = /^(docs|scenarios|simulator\/src\/dist)\/|^LICENSE$|\/(openapi\.yaml|api\.txt)$/;

const read = (page) => readFileSync(join(ROOT, page), "utf8");
const isFile = (path) => statSync(join(ROOT, path), { throwIfNoEntry: false })?.isFile() === true;
const sitePath = (path) => path.replace(/^docs\//, "");

/** The existing pages of an entry of SECTIONS, relative to the repository, with a README first. */
function pagesOf(entry) {
  const folder = /^(.*)\/\*?$/.exec(entry)?.[1];
  if (folder === undefined) {
    return [posix.join("docs", `${entry}.md`)].filter(isFile);
  }
  const directory = join(ROOT, "docs", folder);
  const names = existsSync(directory) ? readdirSync(directory) : [];
  const others = names.filter((name) => name.endsWith(".md") && name !== "README.md").sort();
  return ["README.md", ...others].map((name) => `docs/${folder}/${name}`).filter(isFile);
}

/** @returns {string[]} the pages of the sidebar, relative to the repository */
export function pages() {
  return Object.values(SECTIONS).flatMap((entries) => entries.split(" ").flatMap(pagesOf));
}

const KNOWN = new Set(pages());

export function sidebar() {
  const item = (page) => ({
    text: (/^# (.*)/m.exec(read(page))?.[1] ?? page).replaceAll("`", "").replaceAll("<", "&lt;"),
    link: `/${sitePath(page)}`,
  });
  return Object.entries(SECTIONS).map(([text, entries], index) => ({
    text,
    collapsed: index > 1,
    items: entries.split(" ").flatMap((entry) => {
      const items = pagesOf(entry).map(item);
      const isFolded = entry.endsWith("/") && items.length > 0;
      return isFolded ? [{ ...items[0], collapsed: true, items: items.slice(1) }] : items;
    }),
  }));
}

/**
 * The anchor that GitHub gives a heading.
 *
 * @param {string} heading
 */
export function anchor(heading) {
  return heading
    .toLowerCase()
    .replace(/[^\p{L}\p{M}\p{N}_ -]/gu, "")
    .replaceAll(" ", "-");
}

/**
 * Adapts the links of a page to the site. A link to what the site lacks becomes plain text.
 *
 * @param {string} page
 * @param {string} markdown
 * @param {(file: string, copy: string) => void} include is told of each further file that is needed
 */
export function adapt(page, markdown, include) {
  const from = posix.dirname(sitePath(page));
  const relative = (path) => `./${posix.relative(from, path)}`;
  return markdown.replace(SYNTAX, (all, _fence, _code, comment, image, text, target) => {
    if (comment) {
      return "";
    }
    if (target === undefined || /^(\w+:|#)/.test(target)) {
      return all;
    }
    const [path, hash] = target.split(/(?=#)/);
    const linked = posix.join(posix.dirname(page), path);
    const file = isFile(linked) ? linked : posix.join(linked, "README.md");
    if (KNOWN.has(file)) {
      return `[${text}](${relative(sitePath(file))}${hash ?? ""})`;
    }
    if (image && isFile(file)) {
      include(file, sitePath(file));
      return `![${text}](${relative(sitePath(file))})`;
    }
    if (isFile(file) && EXAMPLE.test(file) && !/\.(gz|png)$/.test(file)) {
      include(file, `public/files/${file}.txt`);
      return `[${text}](${relative(`files/${file}.txt`)})`;
    }
    return text;
  });
}

/** Fills the source directory, and returns its files. */
export function stage() {
  const files = new Set();
  const place = (path) => {
    files.add(join(STAGE, path));
    mkdirSync(dirname(join(STAGE, path)), { recursive: true });
    return join(STAGE, path);
  };
  const include = (file, copy) => cpSync(join(ROOT, file), place(copy));
  rmSync(STAGE, { recursive: true, force: true });
  include("visualizer/src/app/icon.svg", "public/icon.svg");
  for (const page of [...pages(), ...FORWARDING_PAGES.filter(isFile)]) {
    writeFileSync(place(sitePath(page)), adapt(page, read(page), include));
  }
  return [...files];
}
