import { type QueryClient, useQuery, useQueryClient } from "@tanstack/react-query";
import { callApi, type RequestDetails, type Schema } from "../api/client";
import type { Problem } from "../api/problem";
import { onlyNew, withUpdate } from "./channel-update";
import { type OpenSandbox, useSandbox } from "./sandbox";

export type Channel = Schema<"Channel">;
export type Participant = Schema<"Participant">;

/** People also talk while the clock is paused, so the rate does not follow its speed. */
export const PEOPLE_POLL_MILLIS = 1500;

/** After the end, only the last messages and the erasure of a person change the channel. */
const ENDED_POLL_MILLIS = 5000;

const keyOf = ({ id, details }: OpenSandbox) => [id, "channel", details.token];

type Request = (details: RequestDetails) => Promise<Channel>;

/** Sends a request whose response has what is new in the channel, and returns the whole channel. */
async function update(sandbox: OpenSandbox, queries: QueryClient, request: Request) {
  const known = queries.getQueryData<Channel>(keyOf(sandbox));
  const response = await request({ ...sandbox.details, ...onlyNew(known) });
  if (known && !response.partial) {
    // A person may have been erased, whose words the desk and the debrief also show.
    void queries.invalidateQueries({
      predicate: ({ queryKey }) => queryKey.includes(sandbox.id) && queryKey[1] !== "channel",
    });
  }
  return withUpdate(known, response);
}

/** Sends a change to the channel, and shows its result at once. */
export async function changeChannel(sandbox: OpenSandbox, queries: QueryClient, request: Request) {
  const channel = await update(sandbox, queries, request);
  // An earlier poll would hide the change again.
  await queries.cancelQueries({ queryKey: keyOf(sandbox) });
  queries.setQueryData(keyOf(sandbox), channel);
}

/** The people and messages of a drill. */
export function useChannel() {
  const sandbox = useSandbox();
  const { isDrill, isHosted, isOver } = sandbox;
  const queries = useQueryClient();
  return useQuery<Channel, Problem>({
    queryKey: keyOf(sandbox),
    queryFn: ({ signal }) =>
      update(sandbox, queries, (details) =>
        callApi("/api/sandboxes/{id}/drill/channel", { ...details, signal }),
      ),
    enabled: isDrill,
    refetchInterval: isOver ? ENDED_POLL_MILLIS : PEOPLE_POLL_MILLIS,
    // A participant who works in another window is still here.
    refetchIntervalInBackground: isHosted && !isOver,
  });
}
