import { expect, it } from "vitest";
import { fitLimits } from "./upload-limits";

const ofEightMebibytes = (path: string) => ({ path, bytes: 8 << 20 });

it("gives up scripts and templates before hidden configuration", () => {
  const configuration = ["shop/.k8s/a.yml", "shop/b.yml", "shop/c.yml", "shop/d.yml"];

  expect(fitLimits(["shop/a.sh", "shop/a.j2", ...configuration], ofEightMebibytes)).toEqual({
    kept: configuration,
    leftOut: ["shop/a.sh", "shop/a.j2"],
    fits: true,
  });
});

it("never leaves out an essential file", () => {
  const paths = ["shop/a.yml", "shop/b.yml", "shop/c.yml", "shop/d.yml", "chosen.sh"];

  expect(fitLimits(paths, ofEightMebibytes)).toEqual({ kept: paths, leftOut: [], fits: false });
});
