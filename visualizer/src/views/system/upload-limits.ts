import { type FileKind, kindOf } from "./upload-filter";

const MAX_FILES = 5000;
const MAX_BYTES = 32 << 20;
export const MAX_FILE_BYTES = 8 << 20;

export const LIMITS = "5,000 files of 8 MiB each, and 32 MiB in all";

/** The order in which files get room. */
const PRIORITY: readonly FileKind[] = ["essential", "hidden", "template", "script"];

interface Size {
  readonly path: string;
  readonly bytes: number;
}

/** Keeps every essential file, even beyond the limits, and the others while there is room. */
export function fitLimits<Item>(
  items: readonly Item[],
  sizeOf: (item: Item) => Size,
): { kept: Item[]; leftOut: string[]; fits: boolean } {
  const files = items.map((item) => {
    const size = sizeOf(item);
    return { item, ...size, kind: kindOf(size.path) };
  });
  const ranked = files.toSorted(
    (a, b) => PRIORITY.indexOf(a.kind) - PRIORITY.indexOf(b.kind) || a.bytes - b.bytes,
  );
  const admitted = new Set<Size>();
  let bytes = 0;
  for (const file of ranked) {
    if (file.kind === "essential" || isWithinLimits(admitted.size + 1, bytes + file.bytes)) {
      admitted.add(file);
      bytes += file.bytes;
    }
  }
  return {
    kept: files.filter((file) => admitted.has(file)).map(({ item }) => item),
    leftOut: files.filter((file) => !admitted.has(file)).map(({ path }) => path),
    fits: isWithinLimits(admitted.size, bytes),
  };
}

function isWithinLimits(count: number, bytes: number): boolean {
  return count <= MAX_FILES && bytes <= MAX_BYTES;
}
