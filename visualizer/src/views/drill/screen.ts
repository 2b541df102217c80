import "@xterm/xterm/css/xterm.css";
import { FitAddon } from "@xterm/addon-fit";
import { Terminal } from "@xterm/xterm";
import { readColors } from "../../base/palette";
import styles from "./drill.module.css";
import type { Line } from "./line";
import { withNonce } from "./with-nonce";

/** The only control sequence that output may contain; `clear` and `watch` print it. */
const CLEAR = "\x1b[H\x1b[2J";

const STYLES = { out: "", err: "\x1b[31m", notice: "\x1b[1m", page: "\x1b[1;31m" } as const;

/** Text that stays on the screen, unlike the line being edited. */
export interface ScreenText {
  readonly text: string;
  readonly style: keyof typeof STYLES;
}

/**
 * A terminal emulator that shows output and, below it, the line being edited.
 *
 * @param earlier the output with which it starts
 * @param onPrinted receives all further output
 */
export function openScreen(
  earlier: readonly ScreenText[],
  onPrinted: (printed: ScreenText) => void,
) {
  const element = document.createElement("div");
  element.className = styles.terminal ?? "";
  const terminal = new Terminal({
    convertEol: true,
    cursorBlink: true,
    fontSize: 12,
    screenReaderMode: true,
    scrollback: 5000,
  });
  const fit = new FitAddon();
  terminal.loadAddon(fit);

  /** How many rows the cursor is below the prompt; undefined while no line is shown. */
  let below: number | undefined;
  let isAtLineStart = true;
  let isDisposed = false;

  /** A reply can arrive after the terminal is gone. */
  const write = (data: string) => {
    if (!isDisposed) {
      terminal.write(data);
    }
  };

  const dispose = () => {
    isDisposed = true;
    terminal.dispose();
  };

  /** Erases the line being edited, or ends a line of output. */
  const freshLine = () => {
    if (below !== undefined) {
      write(`${up(below)}\r\x1b[J`);
    } else if (!isAtLineStart) {
      print("\n");
    }
    below = undefined;
    isAtLineStart = true;
  };

  const draw = (prompt: string, line: Line) => {
    const before = cursorAfter(prompt + line.text.slice(0, line.cursor), terminal.cols);
    const all = cursorAfter(prompt + line.text, terminal.cols);
    const placeholderAt = line.cursor - line.placeholder;
    freshLine();
    write(
      prompt +
        line.text.slice(0, placeholderAt) +
        (line.placeholder ? `\x1b[7m${line.text.slice(placeholderAt, line.cursor)}\x1b[27m` : "") +
        line.text.slice(line.cursor) +
        (all.column === 0 && all.row > 0 && !line.text.endsWith("\n") ? "\n" : "") +
        up(all.row - before.row) +
        `\r${before.column > 0 ? `\x1b[${before.column}C` : ""}`,
    );
    below = before.row;
  };

  /** Leaves a line on the screen and moves below it. */
  const commit = (prompt: string, line: Line, mark = "") => {
    draw(prompt, { ...line, cursor: line.text.length, placeholder: 0 });
    write(`${mark}\n`);
    onPrinted({ text: `${prompt}${line.text}${mark}\n`, style: "out" });
    below = undefined;
  };

  const print = (text: string, style: keyof typeof STYLES = "out") => {
    show({ text, style });
    onPrinted({ text, style });
  };

  const show = ({ text, style }: ScreenText) => {
    // Logs and stored values are data: they must not move the cursor or change the terminal.
    const shown = text
      .split(CLEAR)
      .map((part) => part.replace(/(?![\n\t])\p{Cc}/gu, ""))
      .join(CLEAR);
    if (shown !== "") {
      write(`${STYLES[style]}${shown}\x1b[0m`);
      isAtLineStart = shown.endsWith("\n") || shown.endsWith(CLEAR);
    }
  };

  /** Prints prose on lines of its own, wrapped between words. */
  const announce = (text: string, style: keyof typeof STYLES) => {
    freshLine();
    print(wrap(text, terminal.cols), style);
  };

  /** Announces trouble with the connection. It is not kept, because a reload causes it too. */
  const warn = (text: string, style: keyof typeof STYLES) => {
    freshLine();
    show({ text: wrap(text, terminal.cols), style });
  };

  const adapt = () => {
    if (isDisposed) {
      return;
    }
    const colors = readColors(element, ["panel", "ink", "accent", "accent-soft", "alert", "mono"]);
    terminal.options.fontFamily = colors.mono;
    terminal.options.theme = {
      background: colors.panel,
      foreground: colors.ink,
      cursor: colors.accent,
      cursorAccent: colors.panel,
      selectionBackground: colors["accent-soft"],
      red: colors.alert,
      brightRed: colors.alert,
    };
    if (!terminal.element) {
      withNonce(() => {
        terminal.open(element);
      });
    }
    fit.fit();
  };

  earlier.forEach(show);
  return { element, terminal, freshLine, draw, commit, print, announce, warn, adapt, dispose };
}

function wrap(text: string, columns: number): string {
  return text.replace(new RegExp(`(.{1,${columns - 1}})(?: +|$)`, "g"), "$1\n");
}

function up(rows: number): string {
  return rows > 0 ? `\x1b[${rows}A` : "";
}

/** The cursor position after printing text from the first column. */
function cursorAfter(text: string, columns: number): { row: number; column: number } {
  const lines = text.split("\n");
  const last = lines.at(-1) ?? "";
  const rows = lines.slice(0, -1).map((each) => Math.max(Math.ceil(each.length / columns), 1));
  return {
    row: rows.reduce((sum, each) => sum + each, Math.floor(last.length / columns)),
    column: last.length % columns,
  };
}
