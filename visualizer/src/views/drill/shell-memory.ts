import type { ScreenText } from "./screen";

/** Several times the text of a long drill. A tab can store about five million characters. */
const MAX_OUTPUT = 200_000;
const MAX_OUTPUT_OF_OTHER_SANDBOXES = 600_000;

const OUTPUT_KEY = "skew output ";

interface Session {
  /** Absent in the releases that stored no output. */
  owner?: string;
  session: string;
  history: string[];
  /** How often the sandbox had been rewound when the output began. */
  rewinds?: number;
}

interface Output {
  printed: ScreenText[];
  noticesSeen: number;
  /** Whether a command has been sent whose end has not been shown. */
  isRunning: boolean;
}

/** What this tab keeps of one person's shell in a sandbox, so that a reload loses nothing. */
export class ShellMemory {
  private readonly sessionKey: string;
  private readonly outputKey: string;
  private readonly kept: Session;
  private output: Output;
  private isSaveDue = false;
  private isClosed = false;

  /** Discards whatever another owner has left for the sandbox. */
  constructor(id: string, owner: string) {
    this.sessionKey = `skew shell ${id}`;
    this.outputKey = OUTPUT_KEY + id;
    const stored = read(this.sessionKey) as Session | undefined;
    const isOwn = Array.isArray(stored?.history) && (stored.owner ?? owner) === owner;
    const output = isOwn ? (read(this.outputKey) as Output | undefined) : undefined;
    this.kept = { ...(isOwn ? stored : { session: newSessionName(), history: [] }), owner };
    this.output = Array.isArray(output?.printed) ? output : noOutput();
    makeRoomFor(this.outputKey);
    this.save();
  }

  get owner(): string | undefined {
    return this.kept.owner;
  }

  get session(): string {
    return this.kept.session;
  }

  get history(): readonly string[] {
    return this.kept.history;
  }

  get rewinds(): number {
    return this.kept.rewinds ?? 0;
  }

  get printed(): readonly ScreenText[] {
    return this.output.printed;
  }

  get noticesSeen(): number {
    return this.output.noticesSeen;
  }

  get isRunning(): boolean {
    return this.output.isRunning;
  }

  addLine(line: string): void {
    if (line.trim() && this.kept.history.at(-1) !== line) {
      this.kept.history.push(line);
      this.saveSoon();
    }
  }

  addOutput({ text, style }: ScreenText): void {
    const { printed } = this.output;
    const last = printed.at(-1);
    if (last?.style === style) {
      printed[printed.length - 1] = { text: last.text + text, style };
    } else {
      printed.push({ text, style });
    }
    this.saveSoon();
  }

  addNotice(): void {
    this.output.noticesSeen++;
    this.saveSoon();
  }

  setRunning(isRunning: boolean): void {
    this.output.isRunning = isRunning;
    this.saveSoon();
  }

  renewSession(): void {
    this.kept.session = newSessionName();
    this.saveSoon();
  }

  /** Drops the output of a past that has been undone. */
  rewind(rewinds: number): void {
    this.kept.rewinds = rewinds;
    this.output = noOutput();
    this.save();
  }

  /** Stores no later change, such as a reply that arrives after the terminal is gone. */
  close(): void {
    this.isClosed = true;
  }

  /** Signing out removes the keys, which must then stay removed. */
  private saveSoon(): void {
    if (!this.isSaveDue) {
      this.isSaveDue = true;
      queueMicrotask(() => {
        this.isSaveDue = false;
        if (!this.isClosed && sessionStorage.getItem(this.sessionKey) !== null) {
          this.save();
        }
      });
    }
  }

  private save(): void {
    this.output.printed = latest(this.output.printed, MAX_OUTPUT);
    sessionStorage.removeItem(this.outputKey);
    try {
      sessionStorage.setItem(this.sessionKey, JSON.stringify(this.kept));
      sessionStorage.setItem(this.outputKey, JSON.stringify(this.output));
    } catch {
      // The storage is full. The terminal works on, but a reload will show no earlier output.
    }
  }
}

function noOutput(): Output {
  return { printed: [], noticesSeen: 0, isRunning: false };
}

function newSessionName(): string {
  return Math.random().toString(36).slice(2);
}

function read(key: string): unknown {
  try {
    return JSON.parse(sessionStorage.getItem(key) ?? "null") ?? undefined;
  } catch {
    return undefined;
  }
}

/** The end of some output, from the start of a line. */
function latest(printed: readonly ScreenText[], characters: number): ScreenText[] {
  const kept: ScreenText[] = [];
  let room = characters;
  for (const { text, style } of printed.toReversed()) {
    if (text.length > room) {
      const end = text.slice(text.length - room);
      kept.push({ text: end.slice(end.indexOf("\n") + 1), style });
      break;
    }
    kept.push({ text, style });
    room -= text.length;
  }
  return kept.toReversed();
}

/** Keeps the output of earlier sandboxes from taking the room that tokens and drafts need. */
function makeRoomFor(outputKey: string): void {
  const others = Object.keys(sessionStorage).filter(
    (key) => key.startsWith(OUTPUT_KEY) && key !== outputKey,
  );
  const size = others.reduce((sum, key) => sum + (sessionStorage.getItem(key)?.length ?? 0), 0);
  if (size > MAX_OUTPUT_OF_OTHER_SANDBOXES) {
    others.forEach((key) => {
      sessionStorage.removeItem(key);
    });
  }
}
