import { useMutation, useQuery } from "@tanstack/react-query";
import { useLocation } from "wouter";
import { type ApiResponse, callApi, type ApiRequest } from "../api/client";
import type { Problem } from "../api/problem";
import { saveToken, tokenFor } from "../api/tokens";
import { useMe } from "./me";

const UNFINISHED_MILLIS = 10_000;
const LAST_ATTEMPT = "skew last attempt";

/** Starts a course drill and opens it in the on-call role. */
export function useAttempt() {
  const [, navigate] = useLocation();
  const isPerson = useMe()?.name !== undefined;
  return useMutation<
    ApiResponse<"/api/course/attempts", "post">,
    Problem,
    ApiRequest<"/api/course/attempts">
  >({
    mutationFn: (body) => callApi("/api/course/attempts", { body }, "post"),
    onSuccess: ({ id, token }) => {
      // A sandbox token would outlast the revocation of a personal one.
      if (!isPerson) {
        saveToken(`sandbox ${id}`, token);
        sessionStorage.setItem(LAST_ATTEMPT, id);
      }
      navigate(`/sandboxes/${id}/drill`);
    },
  });
}

async function unfinishedAttemptOf(person: string): Promise<string | null> {
  const { sandboxes } = await callApi("/api/sandboxes");
  return (
    sandboxes.findLast((each) => each.attempt && each.owner === person && !each.scored)?.id ?? null
  );
}

async function unfinishedAttemptOfTab(): Promise<string | null> {
  const id = sessionStorage.getItem(LAST_ATTEMPT);
  if (id === null) {
    return null;
  }
  const { state } = await callApi("/api/sandboxes/{id}", {
    path: { id },
    token: tokenFor(`sandbox ${id}`),
  });
  return state === "over" ? null : id;
}

/** The ID of the person's unfinished attempt or, without an account, of the one started in this tab. */
export function useUnfinishedAttempt(): string | undefined {
  const person = useMe()?.name;
  const { data } = useQuery({
    queryKey: ["course", "attempt", person],
    queryFn: () => (person === undefined ? unfinishedAttemptOfTab() : unfinishedAttemptOf(person)),
    refetchInterval: (query) => (query.state.data ? UNFINISHED_MILLIS : false),
    gcTime: 0,
  });
  return data ?? undefined;
}

/** Asks the server whether a new attempt would abandon one, which another tab may have started. */
export function useAbandonCheck() {
  const person = useMe()?.name;
  return useMutation({
    mutationFn: async () => person !== undefined && (await unfinishedAttemptOf(person)) !== null,
  });
}
