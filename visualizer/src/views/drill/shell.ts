import "@xterm/xterm/css/xterm.css";
import { FitAddon } from "@xterm/addon-fit";
import { Terminal } from "@xterm/xterm";
import { ask, type Details } from "../../api/client";
import type { Problem } from "../../api/problem";
import { inks } from "../../base/palette";
import { complete, EMPTY, insert, lastWord, type Line, press, written } from "./line";
import { withNonce } from "./with-nonce";
import styles from "./drill.module.css";

/** As wide as the widest table of `etcdctl`; what has no room is scrolled to. */
const LEAST_COLUMNS = 160;

const ROUTE = "/api/sandboxes/{id}/shell";

const RED = "\x1b[31m";
const PLAIN = "\x1b[0m";
const CLEAR_BELOW = "\r\x1b[J";

/** A terminal at the shell of a sandbox, which goes on while other views are open. */
export interface Shell {
  /** Where it is drawn. */
  readonly element: HTMLElement;
  /** Puts a line behind the prompt, to be changed and sent by whoever sits there. */
  readonly write: (text: string) => void;
  /** Takes the place and the colours that the page has for it. */
  readonly adapt: () => void;
}

const shells = new Map<string, Shell>();

/** The shell of this tab in a sandbox. */
export function shellOf(id: string, details: Details): Shell {
  const shell = shells.get(id) ?? openShell(id, details);
  shells.set(id, shell);
  return shell;
}

/**
 * Each line is a request of its own: browsers cannot send a token with a WebSocket, and the server
 * knows the session by its name whatever becomes of a connection.
 */
function openShell(id: string, details: Details): Shell {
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

  const memory = remember(id);
  let line = EMPTY;
  let prompt = "";
  /** How many rows the cursor is below the prompt's. */
  let below = 0;
  let running: AbortController | undefined;
  let ahead: string[] = [];

  const draw = () => {
    const before = place(prompt + line.text.slice(0, line.cursor), terminal.cols);
    const all = place(prompt + line.text, terminal.cols);
    const blankAt = line.cursor - line.blank;
    terminal.write(
      up(below) +
        CLEAR_BELOW +
        prompt +
        line.text.slice(0, blankAt) +
        (line.blank ? `\x1b[7m${line.text.slice(blankAt, line.cursor)}\x1b[27m` : "") +
        line.text.slice(line.cursor) +
        (all.column === 0 && all.row > 0 && !line.text.endsWith("\n") ? "\n" : "") +
        up(all.row - before.row) +
        `\r${before.column > 0 ? `\x1b[${before.column}C` : ""}`,
    );
    below = before.row;
    reveal(element, before.column / terminal.cols);
  };
  const print = (text: string) => {
    // Whatever a log says, it moves no cursor.
    const shown = text.replace(/(?![\n\t])\p{Cc}/gu, "");
    terminal.write(shown === "" || shown.endsWith("\n") ? shown : `${shown}\n`);
  };
  const complain = (text: string) => {
    terminal.write(RED);
    print(text);
    terminal.write(PLAIN);
  };
  const beginLine = () => {
    line = EMPTY;
    below = 0;
    draw();
  };

  const send = async (text: string) => {
    const stop = new AbortController();
    running = stop;
    try {
      const body = { line: text, session: memory.session };
      const answer = await ask(ROUTE, { ...details, body, signal: stop.signal }, "post");
      if (stop.signal.aborted) {
        return;
      }
      print(answer.out);
      if (answer.err) {
        complain(answer.err);
      }
      prompt = answer.prompt;
    } catch (failure) {
      if (stop.signal.aborted) {
        return;
      }
      const { status, message } = failure as Problem;
      complain(status === 0 ? `${message} Retry the command when it is available.` : message);
    }
    running = undefined;
    beginLine();
    const waiting = ahead;
    ahead = [];
    waiting.forEach(hear);
  };

  const completeWord = async () => {
    const begun = line;
    const words = await wordsFor(begun, details, `${memory.session} words`);
    if (line !== begun || running) {
      return;
    }
    const { line: longer, choices } = complete(begun, words);
    if (longer === begun && choices.length > 1) {
      terminal.write(`\n${choices.join("  ")}\n`);
      below = 0;
    }
    line = longer;
    draw();
  };

  const hear = (data: string) => {
    if (data === "\x03") {
      running?.abort();
      running = undefined;
      ahead = [];
      terminal.write("^C\n");
      beginLine();
    } else if (running) {
      ahead.push(data);
    } else if (data === "\r") {
      line = { ...line, cursor: line.text.length, blank: 0 };
      draw();
      terminal.write("\n");
      memory.add(line.text);
      void send(line.text);
    } else if (data === "\x0c") {
      terminal.clear();
    } else if (data === "\t") {
      void completeWord();
    } else {
      // Whatever is pasted waits for the one who pasted it.
      line =
        data.length > 1 && !data.startsWith("\x1b")
          ? insert(line, data.replace(/\r\n?/g, "\n").trimEnd())
          : press(line, data, memory.history);
      draw();
    }
  };
  terminal.onData(hear);
  // Nobody is caught here who moves through the page by keys.
  terminal.attachCustomKeyEventHandler(
    (event) => event.key !== "Tab" || !(event.shiftKey || line.text === ""),
  );

  const adapt = () => {
    const ink = inks(element, ["panel", "ink", "accent", "accent-soft", "alert", "mono"]);
    terminal.options.fontFamily = ink.mono;
    terminal.options.theme = {
      background: ink.panel,
      foreground: ink.ink,
      cursor: ink.accent,
      cursorAccent: ink.panel,
      selectionBackground: ink["accent-soft"],
      red: ink.alert,
    };
    if (!terminal.element) {
      withNonce(() => {
        terminal.open(element);
      });
    }
    element.style.width = "";
    const room = fit.proposeDimensions();
    if (room?.cols && room.rows) {
      const columns = Math.max(room.cols, LEAST_COLUMNS);
      element.style.width = `${(100 * columns) / room.cols}%`;
      terminal.resize(columns, room.rows);
    }
  };
  void send("");
  return {
    element,
    adapt,
    write: (text) => {
      line = written(text);
      if (!running) {
        draw();
      }
      terminal.focus();
    },
  };
}

function up(rows: number): string {
  return rows > 0 ? `\x1b[${rows}A` : "";
}

/** Where the cursor is after a text that begins at the left. */
function place(text: string, columns: number): { row: number; column: number } {
  const lines = text.split("\n");
  const last = lines.at(-1) ?? "";
  const rows = lines.slice(0, -1).map((each) => Math.max(Math.ceil(each.length / columns), 1));
  return {
    row: rows.reduce((sum, each) => sum + each, Math.floor(last.length / columns)),
    column: last.length % columns,
  };
}

/** Scrolls sideways to the cursor. */
function reveal(element: HTMLElement, share: number): void {
  const window = element.parentElement;
  if (window) {
    const left = share * element.clientWidth;
    window.scrollLeft = left < 0.9 * window.clientWidth ? 0 : left - 0.6 * window.clientWidth;
  }
}

/** The name of the session and what was typed in it, for as long as the tab lives. */
function remember(id: string) {
  const key = `skew shell ${id}`;
  const kept = JSON.parse(sessionStorage.getItem(key) ?? "null") as {
    session: string;
    history: string[];
  } | null;
  const memory = kept ?? { session: Math.random().toString(36).slice(2), history: [] };
  const keep = () => {
    sessionStorage.setItem(key, JSON.stringify(memory));
  };
  keep();
  return {
    ...memory,
    add: (line: string) => {
      if (line.trim() && memory.history.at(-1) !== line) {
        memory.history.push(line);
        keep();
      }
    },
  };
}

/** Tools at the beginning of a command, then what the tool's page knows, and all machines. */
async function wordsFor(line: Line, details: Details, session: string): Promise<readonly string[]> {
  const typed = line.text.slice(0, line.cursor - lastWord(line).length);
  const [tool] = /[\w-]*[^|;&]*$/.exec(typed)?.[0].trim().split(/\s+/) ?? [];
  const read = async (page: string) => {
    const answer = await ask(ROUTE, { ...details, body: { line: page, session } }, "post");
    return answer.out;
  };
  try {
    if (!tool) {
      const overview = await read("help");
      return [...overview.matchAll(/^ {2}(\S+)/gm)].map((match) => match[1] ?? "");
    }
    const [page, { nodes }] = await Promise.all([
      read(`man ${tool}`),
      ask("/api/sandboxes/{id}/map", details),
    ]);
    const forms = page.split(/ {3,}|\n +|\n/).filter((form) => /^(--|\w+ )/.test(form));
    return [...forms.flatMap((form) => form.split(/[^\w-]+/)), ...nodes.map((node) => node.name)];
  } catch {
    return [];
  }
}
