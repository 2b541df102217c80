import type { Schema } from "../api/client";

type Channel = Schema<"Channel">;

/** The part of a request that asks only for the messages that are not known yet. */
export function onlyNew(known: Channel | undefined) {
  return known ? { query: { after: known.cursor } } : {};
}

/** The whole channel, from the response to such a request. */
export function withUpdate(known: Channel | undefined, update: Channel): Channel {
  if (!known || !update.partial) {
    return update;
  }
  const messages = [...known.messages];
  for (const each of update.messages) {
    messages.splice(each.index, 0, each);
  }
  return { ...update, messages, partial: false };
}
