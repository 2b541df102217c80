import type { Schema } from "../../api/client";
import type { NamedFile } from "../../state/monitoring";

export type Draft = Schema<"SystemDraft">;

const REMEDY = /^--set ([a-z\d:-]+=[a-z\d.%/-]*[a-z\d%])[,;:.]?(?: (.*))?$/;

const subjectOf = (line: string) => line.split("=")[0];

/** Adds corrections, replacing those of the same subject. */
export function withCorrections(lines: readonly string[], added: readonly string[]): string[] {
  return [...new Map([...lines, ...added].map((line) => [subjectOf(line), line])).values()];
}

export function valueOf(lines: readonly string[], subject: string): string | undefined {
  return lines.find((line) => subjectOf(line) === subject)?.slice(subject.length + 1);
}

/** The corrections that a downloaded project has kept. */
export function savedIn(files: readonly NamedFile[]): string[] {
  return files
    .filter(({ name }) => /(^|\/)corrections\.txt$/.test(name))
    .flatMap(({ text }) => text.split("\n"))
    .map((line) => line.replace(/#.*|\s/g, ""))
    .filter((line) => line !== "");
}

/** The correction with which the remedy of a question starts, if any, and its further words. */
export function splitRemedy(remedy: string): { correction: string | undefined; rest: string } {
  const [, correction, rest = ""] = REMEDY.exec(remedy) ?? [];
  return { correction, rest: correction === undefined ? remedy : rest };
}

/** A call as the value of a correction. */
export function usageOf({ optional, share }: Draft["edges"][number]): string {
  const percent = `${Number((share * 100).toFixed(3))}%`;
  return optional ? "optional" : share < 1 ? percent : "required";
}
