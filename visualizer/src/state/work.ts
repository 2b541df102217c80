import { useMutation, useQuery, useQueryClient } from "@tanstack/react-query";
import { type Answer, ask } from "../api/client";
import type { Problem } from "../api/problem";
import { tokenFor } from "./tokens";

/** What a server does for a while, by the name that its route has for the id. */
const ROUTES = {
  debt: "/api/debts/{debt}",
  tuning: "/api/tunings/{tuning}",
  search: "/api/searches/{search}",
  sweep: "/api/sweeps/{sweep}",
} as const;

type Routes = typeof ROUTES;

const LOOK_AGAIN_MILLIS = 1000;

type Progress<Kind extends keyof Routes> = Answer<Routes[Kind]>;

const isOver = (progress: { readonly over: boolean } | undefined) => progress?.over === true;

/** The job is unknown, has expired or was interrupted: its last progress no longer applies. */
const isGone = (error: Problem | null) => error?.status === 404 || error?.status === 410;

/** How far a work is that the server does, until it is over; and how to end it before. */
export function useWork<Kind extends keyof Routes>(kind: Kind, id: string | null) {
  const details = () => ({ path: { [kind]: id ?? "" }, token: tokenFor("server") });
  const route = ROUTES[kind];
  const queryKey = [kind, id];
  const queries = useQueryClient();
  const { data, error, refetch } = useQuery<Progress<Kind>, Problem, Progress<Kind>>({
    queryKey,
    queryFn: () => ask(route, details()),
    enabled: id !== null,
    refetchInterval: ({ state }) =>
      isOver(state.data) || isGone(state.error) ? false : LOOK_AGAIN_MILLIS,
  });
  const stop = useMutation({
    mutationFn: () => ask(route, details(), "delete"),
    onSuccess: (left) => {
      queries.setQueryData(queryKey, left);
    },
  });
  const work = {
    data,
    error,
    refetch,
    stop: () => {
      stop.mutate();
    },
    isStopping: stop.isPending || stop.isSuccess,
  };
  if (isGone(error)) {
    work.data = undefined;
  }
  return work;
}
