import { expect, it } from "vitest";
import { parseMessages } from "./event-stream";

it("parses complete messages, skips heartbeats and keeps the remainder", () => {
  const text = ':\n\nid: 7\nevent: log\ndata: {"message":"a: b"}\n\nid: 8\nev';

  expect(parseMessages(text)).toEqual({
    messages: [{ id: "7", event: "log", data: '{"message":"a: b"}' }],
    remainder: "id: 8\nev",
  });
});
