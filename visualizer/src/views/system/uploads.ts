import { readText } from "../../base/read-text";
import { type NamedFile, withFiles } from "../../state/monitoring";
import { isInToolFolder, isWanted } from "./upload-filter";
import { fitLimits, LIMITS, MAX_FILE_BYTES } from "./upload-limits";

export interface Picked {
  /** With the folder that was chosen, if any. */
  readonly path: string;
  readonly file: File;
}

export interface Upload {
  readonly files: readonly NamedFile[];
  /** The paths of the files for which the limits left no room. */
  readonly leftOut: readonly string[];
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
  while (!isInToolFolder(`${path}/`)) {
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
): Promise<Upload & { skipped: string[] }> {
  const wanted = picked.filter(({ path }) => isWanted(path));
  const small = wanted.filter(({ file }) => file.size <= MAX_FILE_BYTES);
  if (wanted.length === 0) {
    throw new Error("There are no YAML, JSON or metrics files to read.");
  }
  const { kept, leftOut, fits } = fitLimits(small, ({ path, file }) => ({
    path,
    bytes: file.size,
  }));
  if (!fits) {
    throw new Error(`The limit is ${LIMITS}. Choose the folders that deploy your system.`);
  }
  const texts = await Promise.all(kept.map(({ file, path }) => readText(file, path)));
  const files = texts.filter(({ text }) => !text.includes("\0"));
  const usable = new Set([...files.map(({ name }) => name), ...leftOut]);
  const skipped = wanted.map(({ path }) => path).filter((path) => !usable.has(path));
  return { files, leftOut, skipped };
}

/** Joins two uploads. The limits apply to their sum, so earlier scripts can lose their room. */
export function withUpload(before: Upload, added: Upload): Upload {
  const encoder = new TextEncoder();
  const { kept, leftOut } = fitLimits(withFiles(before.files, added.files), (file) => ({
    path: file.name,
    bytes: encoder.encode(JSON.stringify(file)).length,
  }));
  const names = new Set(kept.map(({ name }) => name));
  const everLeftOut = new Set([...before.leftOut, ...added.leftOut, ...leftOut]);
  return { files: kept, leftOut: [...everLeftOut].filter((path) => !names.has(path)) };
}
