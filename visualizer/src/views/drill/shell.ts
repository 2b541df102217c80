import { callApi, type RequestDetails, type Schema } from "../../api/client";
import { isOutage, retryDuringOutage } from "../../api/outage";
import type { Problem } from "../../api/problem";
import { identityWith } from "../../api/tokens";
import { stopwatch } from "../../base/time";
import { complete, EMPTY, insert, type Line, press, prefilled } from "./line";
import { ShellMemory } from "./shell-memory";
import { openScreen } from "./screen";
import { beginSearch, match, refine, type Search, searchPrompt } from "./search";

const NOTICE_MILLIS = 1000;
const CTRL_C = "\x03";
/** The prompt of an interactive program, which keeps its unfinished input on the server. */
const PROGRAM_PROMPT = /^[^@]*[#>] $/;

interface Running {
  text: string;
  isInterrupted: boolean;
}

const shells = new Map<string, Shell>();

/** The shell of this tab in a sandbox. Another person or role gets another one. */
export function shellOf(id: string, details: RequestDetails): Shell {
  const owner = identityWith(details.token);
  const known = shells.get(id);
  if (known?.memory.owner === owner) {
    return known;
  }
  known?.dispose();
  const shell = new Shell(new ShellMemory(id, owner), details);
  shells.set(id, shell);
  return shell;
}

/**
 * Discards the terminal of a sandbox whose past has changed. Its command history stays.
 *
 * @param rewinds how often the sandbox has been rewound; a terminal that began after that is kept
 */
export function rewindShell(id: string, details: RequestDetails, rewinds: number): void {
  const shell = shells.get(id);
  const memory = shell?.memory ?? new ShellMemory(id, identityWith(details.token));
  if (memory.rewinds !== rewinds) {
    shell?.dispose();
    shells.delete(id);
    memory.rewind(rewinds);
  }
}

/**
 * A terminal session in a sandbox, which persists while other views are open. Each line is a
 * separate request, because browsers cannot send a token with a WebSocket and a named session
 * survives lost connections.
 */
class Shell {
  private readonly screen: ReturnType<typeof openScreen>;
  private readonly details: RequestDetails;
  private prompt = "";
  private line = EMPTY;
  private search: Search | undefined;
  /** The earlier lines of an incomplete command. */
  private pendingLines: string[] = [];
  private running: Running | undefined;
  private typedAhead: string[] = [];
  /** The command of a button that was pressed while another one ran. */
  private queued: string | undefined;
  private isPolling = false;
  private isOver = false;

  readonly memory: ShellMemory;
  readonly element: HTMLElement;
  /** Adapts the size and colors to the page. */
  readonly adapt: () => void;

  constructor(memory: ShellMemory, details: RequestDetails) {
    this.details = details;
    this.memory = memory;
    this.screen = openScreen(memory.printed, (printed) => {
      memory.addOutput(printed);
    });
    this.element = this.screen.element;
    this.adapt = this.screen.adapt;
    const { terminal } = this.screen;
    terminal.onData((key) => {
      this.onKey(key);
    });
    terminal.attachCustomKeyEventHandler((event) => !this.isForBrowser(event));
    void (memory.isRunning ? this.rejoin() : this.run([""]));
  }

  /** Inserts a line at the prompt without running it. */
  write(text: string): void {
    this.search = undefined;
    this.line = prefilled(text);
    this.draw();
    this.respond();
  }

  /** Runs a command as if it had been typed, after a running one. Keeps the line being edited. */
  type(text: string): void {
    this.respond();
    if (this.running) {
      // A second wait would skip past the page for which the first one is waiting.
      this.queued = text === this.running.text.trim() ? undefined : text;
    } else {
      this.pendingLines = [];
      this.screen.commit(this.prompt, { ...EMPTY, text });
      void this.run(PROGRAM_PROMPT.test(this.prompt) ? ["exit", text] : [text]);
    }
  }

  /** Shows the effect of a button, or why it has none yet. */
  private respond(): void {
    if (this.running && this.prompt !== "") {
      this.screen.announce("Waiting for the running command. Press Ctrl-C to cancel.", "notice");
    }
    this.element.scrollIntoView({ block: "nearest" });
    this.screen.terminal.scrollToBottom();
    this.screen.terminal.focus();
  }

  /** Announces notices until the returned function is called. */
  listen(): () => void {
    const timer = setInterval(() => void this.announce(), NOTICE_MILLIS);
    return () => {
      clearInterval(timer);
    };
  }

  /** Frees the terminal, and cancels the running command and those that wait for it. */
  dispose(): void {
    this.isOver = true;
    this.memory.close();
    if (this.running) {
      this.interrupt();
    }
    this.screen.dispose();
  }

  /** Copy and paste; also Tab on an empty line, so that keyboard users can leave the terminal. */
  private isForBrowser({ key, ctrlKey, shiftKey }: KeyboardEvent): boolean {
    return (
      (key === "Tab" && (shiftKey || this.line.text === "")) ||
      (ctrlKey && (key === "v" || (key === "c" && this.screen.terminal.hasSelection())))
    );
  }

  private shown(): [prompt: string, line: Line] {
    return this.search
      ? [searchPrompt(this.search), match(this.search, this.memory.history, this.line)]
      : [this.pendingLines.length > 0 ? "> " : this.prompt, this.line];
  }

  private draw(): void {
    if (!this.running) {
      this.screen.draw(...this.shown());
    }
  }

  private onKey(key: string): void {
    if (key === CTRL_C) {
      this.interrupt();
    } else if (this.running) {
      this.typedAhead.push(key);
    } else if (this.search) {
      this.onSearchKey(this.search, key);
    } else if (key === "\r") {
      this.enter(this.line);
    } else if (key === "\x04" && this.line.text === "") {
      this.pendingLines = [];
      this.enter({ ...EMPTY, text: "exit" });
    } else if (key === "\t") {
      void this.completeWord();
    } else {
      this.edit(key);
    }
    this.draw();
  }

  private edit(key: string): void {
    if (key === "\x12") {
      this.search = beginSearch(this.memory.history);
    } else if (key === "\x0c") {
      this.screen.freshLine();
      this.screen.print("\x1b[H\x1b[2J");
    } else if (key.length > 1 && !key.startsWith("\x1b")) {
      // Pasted text waits for Enter.
      const text = key.replace(/\r\n?/g, "\n").replace(/(?![\n\t])\p{Cc}/gu, "");
      this.line = insert(this.line, text.replace(/\n+$/, ""));
    } else {
      this.line = press(this.line, key, this.memory.history);
    }
  }

  private onSearchKey(search: Search, key: string): void {
    this.search = refine(search, key, this.memory.history);
    if (!this.search && key !== "\x07") {
      this.line = match(search, this.memory.history, this.line);
      this.onKey(key);
    }
  }

  private interrupt(): void {
    this.typedAhead = [];
    this.queued = undefined;
    if (this.running) {
      this.running.isInterrupted = true;
      this.screen.print("^C");
      return;
    }
    this.screen.commit(...this.shown(), "^C");
    this.line = EMPTY;
    this.search = undefined;
    this.pendingLines = [];
    if (PROGRAM_PROMPT.test(this.prompt)) {
      void this.run([CTRL_C]);
    }
  }

  private enter(line: Line): void {
    this.screen.commit(this.shown()[0], line);
    this.line = EMPTY;
    void this.run(line.text.split("\n"));
  }

  /** Sends lines one at a time. The server reports whether a command is incomplete. */
  private run(lines: readonly string[]): Promise<void> {
    return this.occupy(lines.join("\n"), async (running) => {
      for (const line of lines) {
        const command = [...this.pendingLines, line];
        this.pendingLines = [];
        // A line that is typed during a restart waits here, where it is known not to have run.
        await this.retry(() => callApi("/api/sandboxes/{id}", this.details), running);
        if (!running.isInterrupted && (await this.send(command.join("\n"), running)).incomplete) {
          this.pendingLines = command;
        }
      }
    });
  }

  /** Follows the command that was running when the page was left, without sending it again. */
  private rejoin(): Promise<void> {
    this.screen.announce(
      "The page was reloaded during this command. Some output may be missing.",
      "notice",
    );
    return this.occupy(this.memory.history.at(-1) ?? "", async (running) => {
      await this.follow(await this.resume(running), running);
    });
  }

  /** Holds back keys and buttons until some work has ended. */
  private async occupy(text: string, work: (running: Running) => Promise<void>): Promise<void> {
    const running = { text, isInterrupted: false };
    this.running = running;
    try {
      await work(running);
    } catch (failure) {
      this.screen.announce((failure as Problem).message, "err");
    }

    this.running = undefined;
    this.memory.setRunning(false);
    this.draw();
    void this.announce();
    const { queued, typedAhead: keys } = this;
    this.typedAhead = [];
    this.queued = undefined;
    if (queued !== undefined) {
      this.type(queued);
    }
    keys.forEach((key) => {
      this.onKey(key);
    });
  }

  private retry<Reply>(request: () => Promise<Reply>, running: Running): Promise<Reply> {
    const onWait = () => {
      this.screen.warn("Waiting for the server. Press Ctrl-C to cancel.", "notice");
    };
    return retryDuringOutage(request, onWait, () => running.isInterrupted);
  }

  /** Never sends a line twice, because it may have run even if its reply was lost. */
  private async send(line: string, running: Running) {
    const { details, memory } = this;
    const first = { ...details, body: { line, session: memory.session, interactive: true } };
    memory.setRunning(line.trim() !== "");
    const reply = await callApi("/api/sandboxes/{id}/shell", first, "post").catch(
      (failure: unknown) => this.recover(failure, running),
    );
    if (!reply.incomplete && line !== CTRL_C) {
      memory.addLine(line);
    }
    return this.follow(reply, running);
  }

  /** Shows the output of a command until it ends, and returns its last reply. */
  private async follow(first: Schema<"Printed">, running: Running) {
    let reply = first;
    this.show(reply);
    while (reply.running) {
      reply = await this.resume(running);
      this.show(reply);
    }
    if (reply.left) {
      this.screen.print("logout\nA new session has started.\n");
      this.memory.renewSession();
    }
    return reply;
  }

  private resume(running: Running) {
    return this.requestMore(running).catch((failure: unknown) => this.recover(failure, running));
  }

  private requestMore(running: Running) {
    const body = { session: this.memory.session, interrupt: running.isInterrupted };
    return callApi("/api/sandboxes/{id}/shell/continue", { ...this.details, body }, "post");
  }

  private recover(failure: unknown, running: Running) {
    if (!isOutage(failure)) {
      throw failure;
    }
    this.screen.warn(failure.message, "err");
    this.screen.warn("The command may not have finished. Check before you repeat it.", "err");
    return this.retry(() => this.requestMore(running), running);
  }

  private show(reply: Schema<"Printed">): void {
    reply.chunks?.forEach(({ stream, text }) => {
      this.screen.print(text, stream);
    });
    this.prompt = reply.prompt;
  }

  private async completeWord(): Promise<void> {
    const { line } = this;
    const earlier = this.pendingLines.map((each) => `${each}\n`).join("");
    const body = {
      line: earlier + line.text,
      cursor: earlier.length + line.cursor,
      session: this.memory.session,
    };
    const route = "/api/sandboxes/{id}/shell/completions";
    const reply = await callApi(route, { ...this.details, body }, "post").catch(() => undefined);
    if (!reply || line !== this.line || this.running) {
      return;
    }
    this.line = complete(line, Math.max(reply.start - earlier.length, 0), reply.candidates);
    if (this.line === line && reply.candidates.length > 1) {
      this.screen.commit(...this.shown());
      this.screen.print(`${reply.candidates.join("  ")}\n`);
    }
    this.draw();
  }

  private async announce(): Promise<void> {
    if (this.isOver || this.isPolling) {
      return;
    }
    this.isPolling = true;
    const details = { ...this.details, query: { after: String(this.memory.noticesSeen) } };
    const reply = await callApi("/api/sandboxes/{id}/notices", details).catch(() => undefined);
    this.isPolling = false;
    for (const { at, kind, text } of reply?.notices ?? []) {
      this.memory.addNotice();
      this.isOver = kind === "end";
      this.screen.announce(
        `[${stopwatch(at, 0)}] ${kind.toUpperCase()} ${text}`,
        kind === "page" ? "page" : "notice",
      );
      this.draw();
    }
  }
}
