import { expect, it } from "vitest";
import type { Channel } from "./channel";
import { withUpdate } from "./channel-update";

function channel(partial: boolean, indexes: Record<string, number>): Channel {
  const messages = Object.entries(indexes).map(([id, index]) => ({
    id,
    index,
    at: 0,
    kind: "chat" as const,
    who: "ada",
    text: id,
  }));
  return { participants: [], messages, partial, cursor: "" };
}

const KNOWN = channel(false, { b: 0, c: 1 });
const ids = ({ messages }: Channel) => messages.map(({ id }) => id);

it("inserts new messages at their positions", () => {
  expect(ids(withUpdate(KNOWN, channel(true, { a: 0, d: 3 })))).toEqual(["a", "b", "c", "d"]);
});

it("drops the messages that a whole channel no longer has", () => {
  expect(ids(withUpdate(KNOWN, channel(false, { c: 0 })))).toEqual(["c"]);
});
