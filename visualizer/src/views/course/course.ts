import { keepPreviousData, useMutation, useQuery } from "@tanstack/react-query";
import { useLocation } from "wouter";
import { type ApiResponse, callApi, type ApiRequest, type Schema } from "../../api/client";
import type { Problem } from "../../api/problem";
import { saveToken, tokenFor } from "../../state/tokens";

export type Level = ApiResponse<"/api/course">["levels"][number];
export type Progress = Schema<"TraineeProgress">;

const OVERVIEW_MILLIS = 10_000;
const LAST_ATTEMPT = "skew last attempt";

export function useCourse() {
  return useQuery<ApiResponse<"/api/course">, Problem>({
    queryKey: ["course"],
    queryFn: ({ signal }) => callApi("/api/course", { token: tokenFor("server"), signal }),
  });
}

export function useProgress(trainee: string) {
  return useQuery<Progress, Problem>({
    queryKey: ["course", "progress", trainee],
    queryFn: ({ signal }) =>
      callApi("/api/course/trainees/{trainee}", {
        path: { trainee },
        token: tokenFor("server"),
        signal,
      }),
    enabled: trainee !== "",
    staleTime: 0,
    placeholderData: keepPreviousData,
  });
}

export function useTrainees() {
  return useQuery<ApiResponse<"/api/course/trainees">, Problem>({
    queryKey: ["course", "trainees"],
    queryFn: ({ signal }) => callApi("/api/course/trainees", { token: tokenFor("server"), signal }),
    staleTime: 0,
    refetchInterval: OVERVIEW_MILLIS,
  });
}

/** Starts a course drill and opens it in the on-call role. */
export function useAttempt() {
  const [, navigate] = useLocation();
  return useMutation<
    ApiResponse<"/api/course/attempts", "post">,
    Problem,
    ApiRequest<"/api/course/attempts">
  >({
    mutationFn: (body) =>
      callApi("/api/course/attempts", { body, token: tokenFor("server") }, "post"),
    onSuccess: ({ id, token }) => {
      saveToken(`sandbox ${id}`, token);
      sessionStorage.setItem(LAST_ATTEMPT, id);
      navigate(`/sandboxes/${id}/drill`);
    },
  });
}

/** The ID of the last drill started in this tab, if it is still running. */
export function useRunningAttempt(): string | undefined {
  const id = sessionStorage.getItem(LAST_ATTEMPT) ?? "";
  const { data } = useQuery({
    queryKey: ["course", "attempt", id],
    queryFn: ({ signal }) =>
      callApi("/api/sandboxes/{id}", { path: { id }, token: tokenFor(`sandbox ${id}`), signal }),
    enabled: id !== "",
    gcTime: 0,
    retry: false,
  });
  return data && data.state !== "over" ? id : undefined;
}

export function resultOf(progress: Progress | undefined, drill: string | undefined) {
  return progress?.results.find((each) => each.drill === drill);
}

/** The number of drills of a level in which the trainee has a medal. */
export function passedIn(progress: Progress | undefined, level: Level): number {
  return level.drills.filter(
    ({ name }) => (resultOf(progress, name)?.best.medal ?? "fail") !== "fail",
  ).length;
}
