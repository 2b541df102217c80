import type { Diagnostic } from "@codemirror/lint";

/** An error in a text; lines and columns are 1-based. */
interface Problem {
  readonly line: number;
  readonly column: number;
  readonly message: string;
}

/** Converts errors to editor diagnostics that extend to the end of the value. */
export function diagnosticsOf(problems: readonly Problem[], text: string): Diagnostic[] {
  const lines = text.split("\n");
  return problems.flatMap(({ line, column, message }) => {
    const shown = lines[line - 1];
    if (shown === undefined) {
      return []; // the text has changed since
    }
    const start = lines.slice(0, line - 1).reduce((sum, each) => sum + each.length + 1, 0);
    const from = start + Math.min(column - 1, shown.length);
    const length = /^[^\s,}\]]+/.exec(shown.slice(column - 1))?.[0].length ?? 0;
    return { from, to: from + length, severity: "error" as const, message };
  });
}

/** Parses the server's errors for a file: `rules:5:16: groups[0]: is wrong`. */
export function problemsIn(file: string, lines: readonly string[]): readonly Problem[] {
  return lines.flatMap((each) => {
    const [, name, line, column, message = ""] = /^(.+?):(\d+):(\d+): (.*)$/s.exec(each) ?? [];
    return name === file ? [{ line: Number(line), column: Number(column), message }] : [];
  });
}
