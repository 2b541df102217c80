import { useMutation, type UseMutationResult, useQueryClient } from "@tanstack/react-query";
import type { paths } from "../../.build/schema";
import { type ApiResponse, callApi, type ApiRequest, type Schema } from "../api/client";
import type { Problem } from "../api/problem";
import { useSandbox } from "./sandbox";

/**
 * Posts to the sandbox, then invalidates its queries.
 *
 * @param path the path parameters other than the sandbox ID
 * @param onAccepted runs when the server answers. The callbacks of `mutate` wait for every query
 *   to reload, so a form that they clear would lose what was typed in the meantime.
 */
export function usePost<Path extends keyof paths>(
  route: Path,
  path: Readonly<Record<string, string>> = {},
  onAccepted?: () => void,
): UseMutationResult<ApiResponse<Path, "post">, Problem, ApiRequest<Path>> {
  const { id, details } = useSandbox();
  const queries = useQueryClient();
  return useMutation({
    mutationFn: (body: ApiRequest<Path>) =>
      callApi(route, { ...details, path: { ...details.path, ...path }, body }, "post"),
    onSuccess: () => onAccepted?.(),
    onSettled: () => queries.invalidateQueries({ queryKey: [id] }),
  });
}

export function useDeletion<Path extends keyof paths>(
  route: Path,
  path: Readonly<Record<string, string>>,
): UseMutationResult<ApiResponse<Path, "delete">, Problem, void> {
  const { id, details } = useSandbox();
  const queries = useQueryClient();
  return useMutation({
    mutationFn: () => callApi(route, { ...details, path: { ...details.path, ...path } }, "delete"),
    onSettled: () => queries.invalidateQueries({ queryKey: [id] }),
  });
}

/** Pauses, resumes, steps or changes the speed of the sandbox's clock. */
export function useClockControl() {
  const mutation = usePost("/api/sandboxes/{id}/clock");
  return (clock: Schema<"ClockOrder">) => {
    mutation.mutate(clock);
  };
}
