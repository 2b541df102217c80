import type { Schema } from "../../api/client";
import type { NamedFile } from "../../state/monitoring";

export type Draft = Schema<"SystemDraft">;
export type Edge = Draft["edges"][number];
export type Part = Draft["parts"][number];

/** A correction without the source that can follow its `#`. */
const statementOf = (line: string) => line.replace(/#.*|\s/g, "").toLowerCase();

const subjectOf = (line: string) => statementOf(line).replace(/=.*/, "");

const isShare = (line: string) => statementOf(line).endsWith("%");
const isNeed = (line: string) => /=(required|optional)$/.test(statementOf(line));

/** The share of a call and the need for it are separate facts. */
const replaces = (later: string, earlier: string) =>
  subjectOf(later) === subjectOf(earlier) &&
  !(isShare(later) && isNeed(earlier)) &&
  !(isNeed(later) && isShare(earlier));

/**
 * Adds corrections at the end, where they outrank the others, and removes those of the same subject.
 * One without a value only withdraws.
 */
export function withCorrections(lines: readonly string[], added: readonly string[]): string[] {
  const all = [...lines, ...added];
  return all
    .filter((line, i) => !all.slice(i + 1).some((later) => replaces(later, line)))
    .filter((line) => !statementOf(line).endsWith("="));
}

/** The corrections in a text, with or without `--set`. Each keeps its source. */
export function correctionsIn(text: string): string[] {
  return text.split(/\r?\n/).flatMap((line) => {
    const source = line.replace(/^[^#]*#?/, "").trim();
    return line
      .replace(/#.*/, "")
      .replace(/--env +/g, "--set env=")
      .split("--set")
      .map(statementOf)
      .filter((statement) => statement !== "")
      .map((statement) => (source === "" ? statement : `${statement} # ${source}`));
  });
}

export function valueOf(lines: readonly string[], subject: string): string | undefined {
  const line = lines.findLast((each) => subjectOf(each) === subject.toLowerCase());
  return line && statementOf(line).slice(subject.length + 1);
}

/** The corrections that a downloaded project has kept. */
export function savedIn(files: readonly NamedFile[]): string[] {
  return files
    .filter(({ name }) => /(^|\/)corrections\.txt$/.test(name))
    .flatMap(({ text }) => correctionsIn(text));
}

/** Advice without the parts that only the command line can follow. */
export function forBrowser(advice: string): string {
  return advice.replace(
    /add --render, or |(, and|;) add --render|, or (name|add your) [^,]* --from| to --from/g,
    "",
  );
}

/** A call as the value of a correction. */
export function usageOf({ optional, share }: Pick<Edge, "optional" | "share">): string {
  const percent = `${Number((share * 100).toFixed(3))}%`;
  return optional ? "optional" : share < 1 ? percent : "required";
}
