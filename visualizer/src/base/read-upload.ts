const MAX_BYTES = 64 << 20;

/** The server detects the encoding, so it gets the bytes. */
export function readUpload(file: File): Promise<{ name: string; base64: string }> {
  const { name } = file;
  return new Promise((resolve, reject) => {
    if (file.size > MAX_BYTES) {
      throw new Error(`${name} is too large; export a shorter time range.`);
    }
    const reader = new FileReader();
    reader.onload = () => {
      resolve({ name, base64: (reader.result as string).split(",")[1] ?? "" });
    };
    reader.onerror = () => {
      reject(new Error(`${name} cannot be read. For a directory, drop the files in it.`));
    };
    reader.readAsDataURL(file);
  });
}
