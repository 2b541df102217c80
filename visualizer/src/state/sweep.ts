import { useMutation } from "@tanstack/react-query";
import { useLocation } from "wouter";
import { type Answer, ask } from "../api/client";
import type { Problem } from "../api/problem";
import type { MonitoringFields } from "./monitoring";
import { tokenFor } from "./tokens";

export interface SweepOrder extends MonitoringFields {
  /** A name, or the text of a scenario file. */
  readonly scenario: string;
  readonly firstSeed: number;
  /** Included. */
  readonly lastSeed: number;
}

/** In the place of a sweep's id, where there is none yet. */
export const NEW_SWEEP = "new";

/** Where the library shows a sweep, or asks for one of a scenario. */
export function sweepAddress(sweep: string, scenario?: string): string {
  const query = new URLSearchParams({ sweep, ...(scenario === undefined ? {} : { scenario }) });
  return `/scenarios?${query.toString()}`;
}

/** Has many seeds run, and goes where one sees what comes of them. */
export function useSweep() {
  const [, navigate] = useLocation();
  return useMutation<Answer<"/api/sweeps", "post">, Problem, SweepOrder>({
    mutationFn: (body) => ask("/api/sweeps", { body, token: tokenFor("server") }, "post"),
    onSuccess: ({ id }) => {
      navigate(sweepAddress(id));
    },
  });
}
