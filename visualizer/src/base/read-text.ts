/** Unlike File.text(), FileReader detects the UTF-16 that PowerShell writes. */
export function readText(file: File, name = file.name): Promise<{ name: string; text: string }> {
  return new Promise((resolve, reject) => {
    const reader = new FileReader();
    reader.onload = () => {
      resolve({ name, text: reader.result as string });
    };
    reader.onerror = () => {
      reject(new Error(`${name} cannot be read.`));
    };
    reader.readAsText(file);
  });
}
