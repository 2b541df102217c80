// @vitest-environment jsdom
import { cleanup, render } from "@testing-library/react";
import { afterEach, expect, it } from "vitest";
import type { Schema } from "../api/client";
import { AuditDefects, AuditPanel } from "./audit-panel";

const origin = { kind: "stated", source: "<i>rules.yml", line: 4 } as const;
const ERROR: Schema<"AuditFinding"> = {
  check: "not-loaded",
  level: "error",
  message: "<i>never loaded",
  origin,
  alerts: [{ name: "<i>WebDown", origin }],
  evidence: [{ text: "<i>no pattern", origin }],
  fix: "<i>list it",
  page: "docs/alerts/audit.md",
};
const NOTE: Schema<"AuditFinding"> = { ...ERROR, level: "note", message: "a remark" };
const AUDIT: Schema<"Audit"> = {
  passed: false,
  summary: ["1 error, 0 warnings, 1 note."],
  findings: [ERROR, NOTE],
  silenced: [],
  alerts: [],
  servers: [],
  routings: [],
  skipped: [],
};

afterEach(cleanup);

it("folds notes away, but not errors", () => {
  const { getByText } = render(<AuditPanel audit={AUDIT} />);

  expect(getByText(ERROR.message).closest("details")).toBeNull();
  expect(getByText(NOTE.message).closest("details")?.open).toBe(false);
});

it("shows each part of a finding as text", () => {
  const { container } = render(<AuditPanel audit={AUDIT} />);

  expect(container.querySelector("i")).toBeNull();
  for (const text of ["<i>rules.yml:4", "<i>WebDown", "<i>no pattern", "<i>list it"]) {
    expect(container.textContent).toContain(text);
  }
});

it("leaves notes out of the defects", () => {
  const { container } = render(<AuditDefects audit={AUDIT} />);

  expect(container.textContent).toContain(ERROR.message);
  expect(container.textContent).not.toContain(NOTE.message);
});

it("has no panel of defects if the audit passed", () => {
  const { container } = render(
    <AuditDefects audit={{ ...AUDIT, passed: true, findings: [NOTE] }} />,
  );

  expect(container.innerHTML).toBe("");
});

it("shows why answers are unknown, and what the others assume", () => {
  const { alerts, evidence } = ERROR;
  const unknowns = [
    { id: "no-routing", reason: "no routing", remedy: "pass it", alerts, evidence },
  ];
  const assumptions = [{ text: "series have no team", alerts }];

  const { getByText } = render(<AuditPanel audit={{ ...AUDIT, unknowns, assumptions }} />);

  expect(getByText("Unknown for 1 alert: no routing").parentElement?.textContent).toContain(
    "pass it",
  );
  expect(getByText("series have no team (1 alert)").closest("details")).toBeNull();
});
