import { expect, it } from "vitest";
import {
  correctionsIn,
  forBrowser,
  savedIn,
  usageOf,
  valueOf,
  withCorrections,
} from "./corrections";

it("replaces the correction of the same subject", () => {
  expect(withCorrections(["web:db=none", "db=mysql"], ["web:db=20%", "web=entry"])).toEqual([
    "db=mysql",
    "web:db=20%",
    "web=entry",
  ]);
});

it("keeps the share of a call that is confirmed, until the call is removed", () => {
  const both = withCorrections(["web:db=20%"], ["web:db=required"]);

  expect(both).toEqual(["web:db=20%", "web:db=required"]);
  expect(withCorrections(both, ["web:db=none"])).toEqual(["web:db=none"]);
});

it("withdraws a correction for one without a value", () => {
  expect(withCorrections(["db=mysql", "web=entry"], ["db="])).toEqual(["web=entry"]);
});

it("keeps the source of a correction, and compares subjects without it", () => {
  const cited = correctionsIn("--set Web_App:db=none # src/App.js:41 tries a=b --set c=");

  expect(cited).toEqual(["web_app:db=none # src/App.js:41 tries a=b --set c="]);
  expect(withCorrections([], cited)).toEqual(cited);
  expect(valueOf(cited, "Web_App:db")).toBe("none");
  expect(withCorrections(cited, ["Web_App:db=20%"])).toEqual(["Web_App:db=20%"]);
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

it("reads the options of the command line", () => {
  expect(correctionsIn("--env qa --set db=none")).toEqual(["env=qa", "db=none"]);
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
