import { MantineProvider } from "@mantine/core";
import { renderToStaticMarkup } from "react-dom/server";
import { expect, test } from "vitest";
import { PasteCommand, SafeText } from "./safe-text";

const html = (text: string, mode?: string) =>
  renderToStaticMarkup(<SafeText text={text} mode={mode} />).replace(/^<div[^>]*>|<\/div>$/g, "");

test("explains each term once, and not in code or links", () => {
  const text = "A **quorum**, `leader`, [replica](https://example.com)\n\n- quorum and p99";
  const result = renderToStaticMarkup(
    <MantineProvider>
      <SafeText text={text} explainsTerms />
    </MantineProvider>,
  );

  expect(result.match(/\w+(?=<\/button>)/g)).toEqual(["quorum", "p99"]);
});

test("renders Markdown", () => {
  expect(html("# Disk\n- **full** `a<b`\n\n[runbook](https://example.com/a)")).toBe(
    "<h4>Disk</h4><ul><li><strong>full</strong> <code>a&lt;b</code></li></ul>" +
      '<p><a href="https://example.com/a" target="_blank" rel="noopener noreferrer">runbook</a></p>',
  );
});

test.for(["markdown", "html"])("%s yields no scripts, images or script links", (mode) => {
  const result = html(
    '<script>alert(1)</script>\n\n<img src="x" onerror="alert(1)">kept &lt;b&gt; ![alt](/x.png) [link](javascript:void)',
    mode,
  );
  expect(result).toContain("kept &lt;b&gt;");
  expect(result.replace(/<\/?p>/g, "")).not.toMatch(/<|alert/);
});

test("only shell commands can be pasted, and only where there is a terminal", () => {
  const text = "```sh\nalerts\n```\n\n```yaml\na: b\n```";
  const withTerminal = renderToStaticMarkup(
    <PasteCommand value={() => undefined}>
      <SafeText text={text} />
    </PasteCommand>,
  );
  expect(withTerminal).toContain("<code>alerts</code></button><pre>a: b</pre>");
  expect(html(text)).toBe("<pre>alerts</pre><pre>a: b</pre>");
});
