import { printParseErrorCode, visit } from "jsonc-parser";

export const MAX_BYTES = 5 * 1024 * 1024;
const MAX_DEPTH = 64;

export type JsonObject = Record<string, unknown>;

export function isObject(value: unknown): value is JsonObject {
  return typeof value === "object" && value !== null && !Array.isArray(value);
}

/** Reads UTF-8, or UTF-16 with a byte order mark, which Windows PowerShell writes. */
export async function readText(file: Blob): Promise<string> {
  checkSize(file.size);
  const bytes = new Uint8Array(await file.arrayBuffer());
  const encoding = { "255,254": "utf-16le", "254,255": "utf-16be" }[bytes.slice(0, 2).join()];
  try {
    return new TextDecoder(encoding ?? "utf-8", { fatal: true }).decode(bytes);
  } catch {
    throw new Error("The file is not UTF-8 text. Save the dashboard as JSON in UTF-8.");
  }
}

/** Parses JSON and drops properties that are null, which Grafana treats as unset. */
export function parseJson(input: string): unknown {
  checkSize(input.length);
  // JSON copied from a chat or a ticket can come with a Markdown fence. Line numbers stay the same.
  const text = input.replace(/^\uFEFF/, "").replace(/^```\w*(?=\r?\n)|^```[ \t]*$/gm, "");
  if (text.trim() === "") {
    throw new Error("The input is empty. Provide the JSON of a Grafana dashboard.");
  }
  checkSyntax(text);
  return JSON.parse(text, (key, value: unknown) =>
    value === null && key !== "" ? undefined : value,
  );
}

function checkSize(bytes: number): void {
  if (bytes > MAX_BYTES) {
    throw new Error(
      `The dashboard is larger than the limit of ${MAX_BYTES / 1024 / 1024} MiB. Split it into several dashboards.`,
    );
  }
}

const HINTS: Readonly<Record<string, string>> = {
  InvalidSymbol: "expected a finite number, true, false, null or text in straight double quotes",
  InvalidNumberFormat: "invalid number",
  PropertyNameExpected: "expected a name in double quotes; remove any trailing comma",
  ValueExpected: "expected a value; remove any trailing comma",
  ColonExpected: "expected a colon after the name",
  CommaExpected: "expected a comma or a closing bracket",
  EndOfFileExpected: "unexpected text after the dashboard; remove it",
  InvalidCommentToken: "JSON has no comments; remove the comment",
  UnexpectedEndOfString: "the string does not end on this line; add the closing quote",
  InvalidEscapeCharacter: "invalid escape in this string; write a backslash as \\\\",
  InvalidCharacter: "control character in this string; write a tab as \\t",
};

/** The errors of `JSON.parse` differ between browsers and do not always have a position. */
function checkSyntax(text: string): void {
  const end = text.trimEnd().length;
  let depth = 0;
  const enter = (_offset: number, _length: number, line: number, column: number) => {
    if (++depth > MAX_DEPTH) {
      throw syntaxError(line, column, `nested deeper than the limit of ${MAX_DEPTH} levels`);
    }
  };
  const leave = () => {
    depth--;
  };
  visit(
    text,
    {
      onObjectBegin: enter,
      onArrayBegin: enter,
      onObjectEnd: leave,
      onArrayEnd: leave,
      onError: (code, offset, _length, line, column) => {
        const kind = printParseErrorCode(code);
        if (offset >= end) {
          throw syntaxError(line, column, "the input ends too early; copy the whole dashboard");
        }
        if (kind === "InvalidSymbol" && text.slice(0, offset).trim() === "") {
          throw syntaxError(line, column, "expected {; export the dashboard from Grafana as JSON");
        }
        throw syntaxError(line, column, HINTS[kind] ?? "invalid syntax");
      },
    },
    { disallowComments: true },
  );
}

function syntaxError(line: number, column: number, hint: string): Error {
  return new Error(`Invalid JSON at line ${line + 1}, column ${column + 1}: ${hint}.`);
}
