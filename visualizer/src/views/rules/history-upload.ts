import type { Schema } from "../../api/client";
import { readUpload } from "../../base/read-upload";

/** A larger file would take long to compress, and hardly fit in a request. */
const MAX_BYTES = 256 << 20;

/** Reads a file in compressed form, so that much more history fits in a request. */
export async function readHistory(file: File): Promise<Schema<"HistoryFile">> {
  if (file.size > MAX_BYTES) {
    throw new Error(`${file.name} is too large to upload. Use a configured source, or skew tune.`);
  }
  const compressed = (await isGzip(file)) ? file : await gzip(file);
  return readUpload(new File([compressed], file.name));
}

async function isGzip(file: Blob): Promise<boolean> {
  const [first, second] = new Uint8Array(await file.slice(0, 2).arrayBuffer());
  return first === 0x1f && second === 0x8b;
}

function gzip(file: Blob): Promise<Blob> {
  return new Response(file.stream().pipeThrough(new CompressionStream("gzip"))).blob();
}
