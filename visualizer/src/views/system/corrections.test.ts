import { expect, it } from "vitest";
import {
  fieldsOf,
  forBrowser,
  savedIn,
  splitRemedy,
  usageOf,
  withCorrections,
} from "./corrections";

it("replaces the correction of the same subject", () => {
  expect(withCorrections(["web:db=none", "db=mysql"], ["web:db=20%", "web=entry"])).toEqual([
    "web:db=20%",
    "db=mysql",
    "web=entry",
  ]);
});

it("withdraws a correction for one without a value", () => {
  expect(withCorrections(["db=mysql", "web=entry"], ["db="])).toEqual(["web=entry"]);
});

it.each([
  ["--set users=0.5/s, or add metrics", ["", ["users=0.5/s"], ", or add metrics"]],
  ["--set a=external --set b:a=12.5%", ["", ["a=external", "b:a=12.5%"], ""]],
  ["--set db=PRODUCT, or --set db=none", ["--set db=PRODUCT, or", ["db=none"], ""]],
  ["--env staging, or name files", ["", ["--env=staging"], ", or name files"]],
  ["--set db= withdraws it", ["", ["db="], " withdraws it"]],
  ["--set CALLER:db=required", ["--set CALLER:db=required"]],
])("finds the corrections in %s", (remedy, parts) => {
  expect(splitRemedy(remedy)).toEqual(parts);
});

it.each([
  [
    "add --render, or run helm template a and add that file to --from",
    "run helm template a and add that file",
  ],
  ["--set users=200/s, or add your Prometheus to --from", "--set users=200/s"],
])("leaves the command line out of %s", (advice, rest) => {
  expect(forBrowser(advice)).toBe(rest);
});

it("sends the environment apart from the corrections", () => {
  expect(fieldsOf(["--env=qa", "db=none"])).toEqual({
    environment: "qa",
    corrections: ["db=none"],
  });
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
