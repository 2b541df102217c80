import { expect, it } from "vitest";
import { formatMatchers, isMatched, parseMatchers } from "./matchers";

it.each([
  ["severity=warn", 'severity="warn"'],
  ['{alertname="ClockSkewHigh", instance=~"store-.*:9100"}', undefined],
  ['team!=network,severity!~"warn|page"', 'team!="network", severity!~"warn|page"'],
  ['summary="a \\"b\\", c"', undefined],
])("parses %s", (text, canonical) => {
  const matchers = parseMatchers(text);
  const written = formatMatchers(matchers);
  expect(written).toBe(canonical ?? text.replace(/^\{|\}$/g, ""));
  expect(parseMatchers(written)).toEqual(matchers);
});

it.each(["", "warn", "severity=", 'severity="warn'])("rejects “%s”", (text) => {
  expect(() => parseMatchers(text)).toThrow("severity=warn");
});

it("matches like Alertmanager: anchored, with missing labels as empty", () => {
  const labels = { severity: "warn", instance: "store-1:9100" };
  expect(isMatched(labels, parseMatchers('instance=~"store-.*", severity=warn'))).toBe(true);
  expect(isMatched(labels, parseMatchers('instance=~"store"'))).toBe(false);
  expect(isMatched(labels, parseMatchers("team!=network"))).toBe(true);
});
