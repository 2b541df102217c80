import { useMutation, useMutationState } from "@tanstack/react-query";
import { type Answer, ask, type Order } from "../../api/client";
import type { Problem } from "../../api/problem";
import type { Seconds } from "../../base/time";
import { plain } from "../../state/marks";
import { useSandbox } from "../../state/sandbox";
import { keepToken } from "../../state/tokens";

export type Act = Answer<"/api/sandboxes/{id}/forks">["acts"][number];
export type Future = Answer<"/api/sandboxes/{id}/forks", "post">;
export type Comparison = NonNullable<Future["comparison"]>;

/** What somebody wants to be different. */
export interface Wish {
  /** Done besides, at the instant `at`. */
  readonly command: string;
  readonly at: Seconds;
  readonly without: readonly Act[];
}

/** The other future begins where the first thing is different, or else at the instant of the wish. */
export function forkOf({ command, at, without }: Wish): Order<"/api/sandboxes/{id}/forks"> {
  // Down to the millisecond, so that it comes before what happens then.
  const millis = (seconds: Seconds) => `${Math.floor(seconds * 1000 + 1e-6)}ms`;
  return {
    at: millis(Math.min(at, ...without.map((act) => act.at))),
    with: command === "" ? [] : [{ command, at: millis(at) }],
    without: without.map(({ name }) => name),
  };
}

/** What was wished for, in few words. */
export function titleOf({ command, without }: Wish): string {
  return (
    [
      ...without.map(
        (act) => `without ${/^command-\d+$/.test(act.name) ? plain(act.command) : act.name}`,
      ),
      ...(command === "" ? [] : [`with ${plain(command)}`]),
    ].join(", ") || "no changes"
  );
}

/** The other futures that were tried while the page is open, the latest last. */
export function useFutures() {
  const { id, details } = useSandbox();
  const mutationKey = [id, "future"];
  const { mutate } = useMutation<Future, Problem, Wish>({
    mutationKey,
    gcTime: Infinity,
    mutationFn: async (wish) => {
      const future = await ask(
        "/api/sandboxes/{id}/forks",
        { ...details, body: forkOf(wish) },
        "post",
      );
      keepToken(`sandbox ${future.id}`, future.tokens.trainer);
      keepToken(`invitation ${future.id}`, future.tokens.onCall);
      return future;
    },
  });
  const tried = useMutationState({
    filters: { mutationKey },
    select: ({ state }) => ({
      wish: state.variables as Wish,
      future: state.data as Future | undefined,
      problem: state.error as Problem | null,
    }),
  });
  return { tried, attempt: mutate };
}
