import { send } from "./client";
import { Problem } from "./problem";

/** A log line from a server, service or tool. */
export interface LogEvent {
  readonly type: "log";
  readonly id: string;
  readonly at: number;
  readonly timestamp: string;
  readonly node: string;
  readonly level: string;
  readonly component: string;
  readonly kind: string;
  readonly message: string;
  /** An operator action in words, where the message quotes its command. */
  readonly text?: string;
  readonly fields: Readonly<Record<string, unknown>>;
}

/** A fault starting or ending; sent only to trainers. */
export interface FaultEvent {
  readonly type: "fault";
  readonly id: string;
  readonly at: number;
  readonly kind: string;
  /** What its command does and where, in words. */
  readonly text: string;
  readonly fields: Readonly<Record<string, unknown>>;
}

export type SandboxEvent = LogEvent | FaultEvent;

/** The node that logged the event, or the targets of a fault. */
export function nodesOf(event: SandboxEvent): readonly string[] {
  if (event.type === "log") {
    return [event.node];
  }
  const nodes = event.fields["nodes"];
  return typeof nodes === "string" && nodes !== "" ? nodes.split(",") : [];
}

export interface Listener {
  onEvents: (events: readonly SandboxEvent[]) => void;
  /** Called when older events were dropped. */
  onGap: () => void;
}

const MIN_BACKOFF_MILLIS = 500;
const MAX_BACKOFF_MILLIS = 10_000;

/**
 * Streams events until `signal` aborts or the run ends, resuming after a disconnect.
 *
 * @throws Problem if the sandbox is gone or the token is rejected
 */
export async function followEvents(
  sandbox: string,
  token: string | undefined,
  listener: Listener,
  signal: AbortSignal,
): Promise<void> {
  const isAborted = () => signal.aborted;
  let lastId = "";
  let backoff = MIN_BACKOFF_MILLIS;
  while (!isAborted()) {
    try {
      const response = await send("/api/sandboxes/{id}/events", {
        path: { id: sandbox },
        ...(lastId ? { query: { after: lastId } } : {}),
        token,
        signal,
      });
      if (response.status === 204 || !response.body) {
        return;
      }
      for await (const messages of readMessages(response.body)) {
        backoff = MIN_BACKOFF_MILLIS;
        lastId = messages.findLast((message) => message.id)?.id ?? lastId;
        if (messages.some((message) => message.event === "gap")) {
          listener.onGap();
        }
        listener.onEvents(messages.filter((message) => message.id).map(eventOf));
      }
    } catch (failure) {
      if (isAborted()) {
        return;
      }
      if (failure instanceof Problem && failure.status >= 400 && failure.status < 429) {
        throw failure;
      }
    }
    await new Promise((resolve) => setTimeout(resolve, backoff));
    backoff = Math.min(backoff * 2, MAX_BACKOFF_MILLIS);
  }
}

export interface Message {
  readonly id: string;
  readonly event: string;
  readonly data: string;
}

function eventOf(message: Message): SandboxEvent {
  return {
    ...(JSON.parse(message.data) as SandboxEvent),
    type: message.event === "fault" ? "fault" : "log",
    id: message.id,
  } as SandboxEvent;
}

/** Parses a body into server-sent events, one batch per chunk. */
async function* readMessages(body: ReadableStream<Uint8Array>): AsyncGenerator<Message[]> {
  const reader = body
    .pipeThrough(new TextDecoderStream() as ReadableWritablePair<string, Uint8Array>)
    .getReader();
  let rest = "";
  for (;;) {
    const { done, value } = await reader.read();
    if (done) {
      return;
    }
    const { messages, remainder } = parseMessages(rest + value);
    rest = remainder;
    if (messages.length > 0) {
      yield messages;
    }
  }
}

/** Splits text into complete messages and the remainder. */
export function parseMessages(text: string): { messages: Message[]; remainder: string } {
  const blocks = text.split("\n\n");
  const remainder = blocks.pop() ?? "";
  const messages = blocks
    .map((block) => {
      const fields = new Map<string, string>();
      for (const line of block.split("\n")) {
        const colon = line.indexOf(":");
        fields.set(line.slice(0, colon), line.slice(colon + 1).trimStart());
      }
      return {
        id: fields.get("id") ?? "",
        event: fields.get("event") ?? "message",
        data: fields.get("data") ?? "",
      };
    })
    .filter((message) => message.data !== "");
  return { messages, remainder };
}
