import { useQuery } from "@tanstack/react-query";
import { type ApiResponse, callApi, type Schema } from "../../api/client";
import type { Problem } from "../../api/problem";

export type Course = ApiResponse<"/api/course">;
export type Level = Course["levels"][number];
export type Progress = Schema<"TraineeProgress">;

const OVERVIEW_MILLIS = 10_000;

export function useTrainees() {
  return useQuery<ApiResponse<"/api/course/trainees">, Problem>({
    queryKey: ["course", "trainees"],
    queryFn: ({ signal }) => callApi("/api/course/trainees", { signal }),
    staleTime: 0,
    refetchInterval: OVERVIEW_MILLIS,
  });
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

export function hadHelp(attempt: Schema<"Attempt">): boolean {
  return attempt.team === true || attempt.assisted === true;
}

/** Says how many of some drills were passed only in a team or assisted; empty if none. */
export function withHelp(progress: Progress | undefined, drills: Level["drills"]): string {
  const count = drills
    .map(({ name }) => resultOf(progress, name)?.best)
    .filter((best) => best && best.medal !== "fail" && hadHelp(best)).length;
  return count === 0 ? "" : ` (${count} with help)`;
}
