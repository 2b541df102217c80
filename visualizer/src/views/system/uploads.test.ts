// @vitest-environment jsdom
import { expect, it } from "vitest";
import { readPicked, withUpload } from "./uploads";

const picked = (path: string, text: string) => ({ path, file: new File([text], path) });

it("gives the room of earlier scripts to later configuration, and names them", () => {
  const script = { name: "tools/deploy.sh", text: "" };
  const files = Array.from({ length: 5000 }, (_, i) => ({ name: `shop/${i}.yml`, text: "" }));

  const joined = withUpload({ files: [script], leftOut: ["tools/a.sh"] }, { files, leftOut: [] });

  expect(joined).toEqual({ files, leftOut: ["tools/a.sh", "tools/deploy.sh"] });
});

it("refuses more configuration than the server takes", async () => {
  const files = Array.from({ length: 5001 }, (_, i) => picked(`shop/${i}.yml`, ""));

  await expect(readPicked(files)).rejects.toThrow("The limit is 5,000 files");
});

it("names the files that are too large or no text", async () => {
  const files = [
    picked("a.yml", "a: 1"),
    picked("b.gz", "\0"),
    picked("c.yml", " ".repeat(9 << 20)),
  ];

  expect(await readPicked(files)).toEqual({
    files: [{ name: "a.yml", text: "a: 1" }],
    leftOut: [],
    skipped: ["b.gz", "c.yml"],
  });
});
