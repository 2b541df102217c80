import { useMutation, useQuery, useQueryClient } from "@tanstack/react-query";
import { type ApiRequest, callApi, type Schema } from "../../api/client";
import type { Problem } from "../../api/problem";
import { useSandbox } from "../../state/sandbox";

export type Status = Schema<"LessonStatus">;

const ROUTE = "/api/sandboxes/{id}/lesson";
const CHECK_MILLIS = 700;

/** The current step, which a command or the passing of time can complete. */
export function useLessonStatus() {
  const { id, details } = useSandbox();
  return useQuery<Status, Problem>({
    queryKey: ["lesson", id],
    queryFn: ({ signal }) => callApi(ROUTE, { ...details, signal }),
    refetchInterval: CHECK_MILLIS,
  });
}

/** Answers, continues or goes back. The result has the tutor's feedback. */
export function useLessonMove() {
  const { id, details } = useSandbox();
  const queries = useQueryClient();
  return useMutation<Status, Problem, ApiRequest<typeof ROUTE>>({
    mutationFn: (body) => callApi(ROUTE, { ...details, body }, "post"),
    onSuccess: async (status) => {
      // A check that began before the move would bring back the earlier step.
      await queries.cancelQueries({ queryKey: ["lesson", id] });
      queries.setQueryData(["lesson", id], status);
    },
  });
}
