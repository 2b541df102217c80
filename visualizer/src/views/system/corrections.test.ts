import { expect, it } from "vitest";
import { savedIn, splitRemedy, usageOf, withCorrections } from "./corrections";

it("replaces the correction of the same subject", () => {
  expect(withCorrections(["web:db=none", "db=mysql"], ["web:db=20%", "web=entry"])).toEqual([
    "web:db=20%",
    "db=mysql",
    "web=entry",
  ]);
});

it.each([
  ["--set web:mail=required", "web:mail=required", ""],
  ["--set users=0.5/s, with your rate", "users=0.5/s", "with your rate"],
  ["--set web:db=12.5% if it is rare", "web:db=12.5%", "if it is rare"],
  ["--set NAME=KIND", undefined, "--set NAME=KIND"],
  ["--set web:NAME=required", undefined, "--set web:NAME=required"],
  ["edit workers", undefined, "edit workers"],
])("finds the correction in %s", (remedy, correction, rest) => {
  expect(splitRemedy(remedy)).toEqual({ correction, rest });
});

it("reads the corrections of a project", () => {
  const files = [
    { name: "shop/corrections.txt", text: "# mine\r\nweb:db = none\r\n\r\n" },
    { name: "shop/other.txt", text: "a=b" },
  ];

  expect(savedIn(files)).toEqual(["web:db=none"]);
});

it("spells a call as a correction", () => {
  const edge = { from: "a", to: "b", evidence: "", optional: false, share: 1 };

  expect([edge, { ...edge, share: 0.07 }, { ...edge, optional: true }].map(usageOf)).toEqual([
    "required",
    "7%",
    "optional",
  ]);
});
