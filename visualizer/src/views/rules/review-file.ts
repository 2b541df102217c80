// AnswerFile.java finds the place of new entries in the same way.
import type { Schema } from "../../api/client";

export type Question = Schema<"EpisodeQuestion">;
export type Mark = keyof Question["entries"];
/** By the index of a question. A skipped one has no mark. */
export type Marks = readonly (Mark | undefined)[];

export const EPISODES_FILE = "skew-episodes.yaml";

/** The spaces before the dash in the entries of a question. */
const ENTRY_INDENT = /^ {2}/gm;
const LIST_KEY = /^episodes:( *\[ *\])?/m;
const NEXT_KEY = /\n[^\s#-]/;

/** Whether entries can be added to a file, whose list must then not be in brackets. */
export function isExtensible(file: string): boolean {
  const key = LIST_KEY.exec(file);
  if (key === null) {
    return !/^[^#\n]*(\{|episodes)/m.test(file);
  }
  return !/^(\s|#.*\n)*\[/.test(file.slice(key.index + key[0].length));
}

/** The marks with Skew's guess for each unanswered question from an index on. */
export function withGuesses(questions: readonly Question[], marks: Marks, from: number): Marks {
  return questions.map(({ guess }, i) => marks[i] ?? (i < from ? undefined : (guess ?? undefined)));
}

/** A file of episodes with the entries of the chosen marks. Its own lines stay. */
export function withMarks(file: string, questions: readonly Question[], marks: Marks): string {
  const entries = questions.map((question, i) => {
    const mark = marks[i];
    return mark === undefined ? "" : question.entries[mark];
  });
  const added = [...new Set(entries)].filter((text) => !file.includes(text)).join("");
  return added === "" ? file : withEntries(file, added);
}

function withEntries(file: string, entries: string): string {
  const lineBreak = file.includes("\r\n") ? "\r\n" : "\n";
  const lines = file.endsWith("\n") ? file : file + lineBreak;
  const key = LIST_KEY.exec(lines);
  if (key === null) {
    return lines + `episodes:\n${entries}`.replaceAll("\n", lineBreak);
  }
  const rest = lines.slice(key.index + key[0].length);
  const next = NEXT_KEY.exec(rest);
  const list = next === null ? rest : rest.slice(0, next.index + 1);
  const indent = /^( *)-\s/m.exec(list)?.[1] ?? "  ";
  const added = entries.replace(ENTRY_INDENT, indent).replaceAll("\n", lineBreak);
  return `${lines.slice(0, key.index)}episodes:${list}${added}${rest.slice(list.length)}`;
}
