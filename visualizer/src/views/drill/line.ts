/** The line being edited at the prompt. */
export interface Line {
  readonly text: string;
  readonly cursor: number;
  /** The length of the placeholder before the cursor, such as `$MAJORITY`; the next key replaces it. */
  readonly placeholder: number;
  /** The offset into the history; 0 is the line being typed. */
  readonly back: number;
  /** The text typed before the history was recalled. */
  readonly draft: string;
}

export const EMPTY: Line = { text: "", cursor: 0, placeholder: 0, back: 0, draft: "" };

const PLACEHOLDER = /\$[A-Z_]+|\b[A-Z]+_?[A-Z]*NODES?\b/;

/** A prefilled line with its first placeholder selected. */
export function prefilled(text: string): Line {
  const placeholder = PLACEHOLDER.exec(text);
  return placeholder
    ? {
        ...EMPTY,
        text,
        cursor: placeholder.index + placeholder[0].length,
        placeholder: placeholder[0].length,
      }
    : { ...EMPTY, text, cursor: text.length };
}

export function insert(line: Line, text: string): Line {
  const from = line.cursor - line.placeholder;
  return {
    ...EMPTY,
    text: line.text.slice(0, from) + text + line.text.slice(line.cursor),
    cursor: from + text.length,
  };
}

type Edit = (line: Line, history: readonly string[]) => Line;

const to = (cursor: number) => (line: Line) => ({
  ...line,
  cursor: Math.min(Math.max(cursor, 0), line.text.length),
  placeholder: 0,
});

const left: Edit = (line) => to(line.cursor - 1)(line);
const right: Edit = (line) => to(line.cursor + 1)(line);
const home: Edit = (line) => to(0)(line);
const end: Edit = (line) => to(line.text.length)(line);
const wordLeft: Edit = (line) => to(wordStart(line))(line);
const wordRight: Edit = (line) =>
  to(line.cursor + (/^\W*\w*/.exec(line.text.slice(line.cursor))?.[0].length ?? 0))(line);

const cut = (line: Line, from: number, until: number): Line => ({
  ...EMPTY,
  text: line.text.slice(0, from) + line.text.slice(until),
  cursor: from,
});

const backspace: Edit = (line) =>
  cut(line, line.cursor - Math.max(line.placeholder, 1), line.cursor);

const recall =
  (step: 1 | -1): Edit =>
  (line, history) => {
    const offset = Math.min(Math.max(line.back + step, 0), history.length);
    const draft = line.back === 0 ? line.text : line.draft;
    const text = offset === 0 ? draft : (history.at(-offset) ?? "");
    return offset === line.back
      ? line
      : { ...EMPTY, text, cursor: text.length, back: offset, draft };
  };

/** Key sequences and their usual shell bindings. */
const EDITS: Readonly<Record<string, Edit>> = {
  "\x7f": (line, history) => (line.cursor === 0 ? line : backspace(line, history)),
  "\x1b[3~": (line) => cut(line, line.cursor, line.cursor + 1),
  "\x04": (line) => cut(line, line.cursor, line.cursor + 1),
  "\x0b": (line) => cut(line, line.cursor, line.text.length),
  "\x15": (line) => cut(line, 0, line.cursor),
  "\x17": (line) => cut(line, wordStart(line), line.cursor),
  "\x1b[D": left,
  "\x02": left,
  "\x1b[C": right,
  "\x06": right,
  "\x1b[H": home,
  "\x01": home,
  "\x1b[F": end,
  "\x05": end,
  "\x1b[1;5D": wordLeft,
  "\x1bb": wordLeft,
  "\x1b[1;5C": wordRight,
  "\x1bf": wordRight,
  "\x1b[A": recall(1),
  "\x10": recall(1),
  "\x1b[B": recall(-1),
  "\x0e": recall(-1),
};

function wordStart(line: Line): number {
  return line.text.slice(0, line.cursor).replace(/[^\s,=]*[\s,=]*$/, "").length;
}

/** Applies a key to a line; unbound control keys are ignored. */
export function press(line: Line, key: string, history: readonly string[]): Line {
  const edit = EDITS[key];
  if (edit) {
    return edit(line, history);
  }
  return /^\p{Cc}/u.test(key) ? line : insert(line, key);
}

/**
 * Extends the word before the cursor to the candidates' common prefix.
 *
 * @param start the index at which the word starts
 */
export function complete(line: Line, start: number, candidates: readonly string[]): Line {
  const sorted = candidates.toSorted();
  const [first = "", last = ""] = [sorted[0], sorted.at(-1)];
  let common = 0;
  while (common < first.length && first[common] === last[common]) {
    common++;
  }
  const word = first.slice(0, common) + (sorted.length === 1 && !/[/=]$/.test(first) ? " " : "");
  const typed = line.cursor - start;
  return word.length > typed ? insert({ ...line, placeholder: typed }, word) : line;
}
