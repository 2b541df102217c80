// @vitest-environment jsdom
import { expect, it } from "vitest";
import { isWanted, readPicked } from "./uploads";

const picked = (path: string, text: string) => ({ path, file: new File([text], path) });

it("keeps a folder's other files in the browser", () => {
  const wanted = ["shop/.env", "shop/a/db.env", "shop/k8s/web.yaml", "shop/metrics", "settings"];
  const others = ["shop/main.go", "shop/.git/a.json", "shop/node_modules/a/b.json", "shop/id_rsa"];

  expect([...wanted, ...others].filter(isWanted)).toEqual(wanted);
});

it("names the files that are too large or no text", async () => {
  const files = [
    picked("a.yml", "a: 1"),
    picked("b.gz", "\0"),
    picked("c.yml", " ".repeat(9 << 20)),
  ];

  expect(await readPicked(files)).toEqual({
    files: [{ name: "a.yml", text: "a: 1" }],
    skipped: ["b.gz", "c.yml"],
  });
});
