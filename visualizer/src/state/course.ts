import { keepPreviousData, useQuery } from "@tanstack/react-query";
import { type ApiResponse, callApi, type Schema } from "../api/client";
import type { Problem } from "../api/problem";

export function useCourse() {
  return useQuery<ApiResponse<"/api/course">, Problem>({
    queryKey: ["course"],
    queryFn: ({ signal }) => callApi("/api/course", { signal }),
  });
}

export function useProgress(trainee: string) {
  return useQuery<Schema<"TraineeProgress">, Problem>({
    queryKey: ["course", "progress", trainee],
    queryFn: ({ signal }) =>
      callApi("/api/course/trainees/{trainee}", {
        path: { trainee },
        signal,
      }),
    enabled: trainee !== "",
    staleTime: 0,
    placeholderData: keepPreviousData,
  });
}
