import { keepPreviousData, useQuery } from "@tanstack/react-query";
import { useState } from "react";
import { callApi } from "../../api/client";
import type { Problem } from "../../api/problem";
import type { Seconds } from "../../base/time";
import { useClock, useSandbox } from "../../state/sandbox";
import type { WriteList } from "./choices";
import type { Diagram } from "./layout";

/**
 * The writes so far. Each request replays the run, so the list follows the clock only while that
 * stands still.
 */
export function useWriteList(key: string) {
  const { id, details } = useSandbox();
  const { state, virtualSeconds } = useClock();
  const [asOf, setAsOf] = useState(virtualSeconds);
  if ((state === "paused" || state === "over") && asOf !== virtualSeconds) {
    setAsOf(virtualSeconds);
  }
  return useQuery<WriteList, Problem>({
    queryKey: ["writes", id, key, asOf],
    queryFn: ({ signal }) =>
      callApi("/api/sandboxes/{id}/writes", { ...details, signal, query: { key } }),
    enabled: state !== "rushing",
    placeholderData: keepPreviousData,
    staleTime: Infinity,
  });
}

/** The diagram of a write, with what has happened up to the time of the list. */
export function useDiagram(write: string, asOf: Seconds) {
  const { id, details } = useSandbox();
  return useQuery<Diagram, Problem>({
    queryKey: ["write-diagram", id, write, asOf],
    queryFn: ({ signal }) =>
      callApi("/api/sandboxes/{id}/write-diagram", { ...details, signal, query: { write } }),
    placeholderData: (earlier) => (earlier?.write.id === write ? earlier : undefined),
    staleTime: Infinity,
  });
}
