import { useMutation, useMutationState } from "@tanstack/react-query";
import { type ApiResponse, callApi, type ApiRequest } from "../../api/client";
import type { Problem } from "../../api/problem";
import { saveToken } from "../../api/tokens";
import type { Seconds } from "../../base/time";
import { useSandbox } from "../../state/sandbox";

export type Action = ApiResponse<"/api/sandboxes/{id}/forks">["acts"][number];
export type Branch = ApiResponse<"/api/sandboxes/{id}/forks", "post">;
export type Comparison = NonNullable<Branch["comparison"]>;

/** The changes that define a branch. */
export interface BranchChanges {
  /** A command to add at `at`. */
  readonly command: string;
  readonly at: Seconds;
  readonly without: readonly Action[];
}

/** Forks at the first removed action, or at the selected time if that is earlier. */
export function forkOf({
  command,
  at,
  without,
}: BranchChanges): ApiRequest<"/api/sandboxes/{id}/forks"> {
  // Rounds down to milliseconds, so that the fork precedes events at that time.
  const millis = (seconds: Seconds) => `${Math.floor(seconds * 1000 + 1e-6)}ms`;
  return {
    at: millis(Math.min(at, ...without.map((action) => action.at))),
    with: command === "" ? [] : [{ command, at: millis(at) }],
    without: without.map(({ name }) => name),
  };
}

export function titleOf({ command, without }: BranchChanges): string {
  return (
    [
      ...without.map((action) => `without “${action.text ?? action.command}”`),
      ...(command === "" ? [] : [`with “${command}”`]),
    ].join(", ") || "no changes"
  );
}

/** The branches created since the page loaded, oldest first. */
export function useBranches() {
  const { id, details } = useSandbox();
  const mutationKey = [id, "future"];
  const { mutate } = useMutation<Branch, Problem, BranchChanges>({
    mutationKey,
    gcTime: Infinity,
    mutationFn: async (changes) => {
      const branch = await callApi(
        "/api/sandboxes/{id}/forks",
        { ...details, body: forkOf(changes) },
        "post",
      );
      saveToken(`sandbox ${branch.id}`, branch.tokens.trainer);
      saveToken(`invitation ${branch.id}`, branch.tokens.onCall);
      return branch;
    },
  });
  const branches = useMutationState({
    filters: { mutationKey },
    select: ({ state }) => ({
      changes: state.variables as BranchChanges,
      branch: state.data as Branch | undefined,
      problem: state.error as Problem | null,
    }),
  });
  return { branches, fork: mutate };
}
