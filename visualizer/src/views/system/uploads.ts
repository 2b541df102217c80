import { readText } from "../../base/read-text";
import type { NamedFile } from "../../state/monitoring";

const MAX_FILES = 5000;
const MAX_FILE_BYTES = 8 << 20;
const MAX_BYTES = 32 << 20;

export const LIMITS = "5,000 files of 8 MiB each, and 32 MiB in all";

/** What `skew init` searches a directory for, and the usual names of env files and mounted files. */
const WANTED =
  /(\.(ya?ml|json|rules?|alerts?|prom|om|txt|gotmpl|env|conf|cfg|cnf|ini|toml|properties|template|example)|metrics|Kustomization|Caddyfile)$|\/\.env[^/]*$/i;
const SKIPPED_FOLDER = /\/(\.[^/]*|node_modules)\//;

export interface Picked {
  /** With the folder that was chosen, if any. */
  readonly path: string;
  readonly file: File;
}

/** Of a folder, the rest stays in the browser. */
export function isWanted(path: string): boolean {
  return !path.includes("/") || (WANTED.test(path) && !SKIPPED_FOLDER.test(path));
}

export function chosen(files: readonly File[]): Picked[] {
  return files.map((file) => ({ path: file.webkitRelativePath || file.name, file }));
}

/** The files of a drop. The browser offers them only while its event is handled. */
export async function dropped({ items, files }: DataTransfer): Promise<Picked[]> {
  const entries = [...items].flatMap((item) => item.webkitGetAsEntry() ?? []);
  return entries.length === 0 ? chosen([...files]) : (await Promise.all(entries.map(walk))).flat();
}

async function walk(entry: FileSystemEntry): Promise<Picked[]> {
  const path = entry.fullPath.slice(1);
  if (entry.isFile) {
    const open = (entry as FileSystemFileEntry).file.bind(entry);
    return isWanted(path) ? [{ path, file: await new Promise<File>(open) }] : [];
  }
  const found: Picked[] = [];
  const reader = (entry as FileSystemDirectoryEntry).createReader();
  while (!SKIPPED_FOLDER.test(`${path}/`)) {
    const batch = await new Promise<FileSystemEntry[]>(reader.readEntries.bind(reader));
    if (batch.length === 0) {
      break;
    }
    found.push(...(await Promise.all(batch.map(walk))).flat());
  }
  return found;
}

/** The texts of the wanted files, and the paths of those that are too large or no text. */
export async function readPicked(
  picked: readonly Picked[],
): Promise<{ files: NamedFile[]; skipped: string[] }> {
  const wanted = picked.filter(({ path }) => isWanted(path));
  const small = wanted.filter(({ file }) => file.size <= MAX_FILE_BYTES);
  if (wanted.length === 0) {
    throw new Error("There are no YAML, JSON or metrics files to read.");
  }
  if (small.length > MAX_FILES || small.reduce((sum, { file }) => sum + file.size, 0) > MAX_BYTES) {
    throw new Error(`The limit is ${LIMITS}. Choose the folders that deploy your system.`);
  }
  const texts = await Promise.all(small.map(({ file, path }) => readText(file, path)));
  const files = texts.filter(({ text }) => !text.includes("\0"));
  const read = new Set(files.map(({ name }) => name));
  return { files, skipped: wanted.map(({ path }) => path).filter((path) => !read.has(path)) };
}
