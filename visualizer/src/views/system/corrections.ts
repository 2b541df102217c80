import type { Schema } from "../../api/client";
import type { NamedFile } from "../../state/monitoring";

export type Draft = Schema<"SystemDraft">;

/** Options in a row, without those that have a placeholder such as `NAME`. */
const OPTIONS = /((?: ?--(?:env [a-z\d-]+|set [a-z\d:-]+=(?:[a-z\d.%/-]*[a-z\d%])?)(?=[ ,;]|$))+)/;

/** The choice of an environment is listed and withdrawn like a correction. */
const ENVIRONMENT = "--env";

const subjectOf = (line: string) => line.split("=")[0];

/** Adds corrections, replacing those of the same subject. One without a value only withdraws. */
export function withCorrections(lines: readonly string[], added: readonly string[]): string[] {
  const all = new Map([...lines, ...added].map((line) => [subjectOf(line), line]));
  return [...all.values()].filter((line) => !line.endsWith("="));
}

/** The corrections in a text, with or without `--set`. */
export function correctionsIn(text: string): string[] {
  return text
    .replace(/#.*/g, "")
    .replace(/--env +/g, `\n${ENVIRONMENT}=`)
    .split(/\n|--set/)
    .map((line) => line.replace(/\s/g, "").toLowerCase())
    .filter((line) => line !== "");
}

export function valueOf(lines: readonly string[], subject: string): string | undefined {
  return lines.find((line) => subjectOf(line) === subject)?.slice(subject.length + 1);
}

/** The fields of a request for a draft. */
export function fieldsOf(lines: readonly string[]) {
  return {
    environment: valueOf(lines, ENVIRONMENT),
    corrections: lines.filter((line) => subjectOf(line) !== ENVIRONMENT),
  };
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

/** The words of a remedy, and between them the corrections that belong together. */
export function splitRemedy(remedy: string): (string | string[])[] {
  return remedy.split(OPTIONS).map((part, i) => (i % 2 === 0 ? part : correctionsIn(part)));
}

/** A call as the value of a correction. */
export function usageOf({ optional, share }: Draft["edges"][number]): string {
  const percent = `${Number((share * 100).toFixed(3))}%`;
  return optional ? "optional" : share < 1 ? percent : "required";
}
