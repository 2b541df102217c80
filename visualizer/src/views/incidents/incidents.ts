import { useMutation, useQuery, useQueryClient } from "@tanstack/react-query";
import { useEffect } from "react";
import { callApi, type ApiRequest, type ApiResponse, type Schema, send } from "../../api/client";
import type { Problem } from "../../api/problem";
import { saveFile } from "../../base/save-file";
import { forgetRules } from "./saved-rules";
import { forgetSteps } from "./unsaved-steps";

export type Incident = Schema<"Incident">;
export type IncidentEvent = Incident["events"][number];
export type Curve = Schema<"IncidentCurve">;
export type Fact = Incident["facts"][number];
export type Check = Schema<"IncidentCheck">;

interface Statuses {
  causes: Schema<"IncidentCauses">;
  fit: Schema<"IncidentFit">;
  replay: Schema<"IncidentReplay">;
  "what-if": Schema<"IncidentWhatIf">;
  rules: Schema<"IncidentRules">;
}

type Kind = keyof Statuses;
type Edit = "decisions" | "answers" | "scenario" | "written";
type Route<K extends Kind | Edit> = `/api/incidents/{incident}/${K}`;

const LIST = ["incidents"];
const POLL_MILLIS = 400;

const detailsFor = (incident: string) => ({ path: { incident } });

/** The faults of the catalog that are named as the cause; empty if there are none. */
export function catalogCause({ facts }: Incident): string {
  const fact = facts.find(({ topic }) => topic === "cause");
  return !fact || fact.choices.includes(fact.value) ? "" : fact.value;
}

export function useIncidents() {
  return useQuery<Schema<"IncidentList">, Problem>({
    queryKey: LIST,
    queryFn: ({ signal }) => callApi("/api/incidents", { signal }),
    staleTime: 0,
  });
}

export function useIncident(id: string) {
  return useQuery<Incident, Problem>({
    queryKey: ["incident", id],
    queryFn: ({ signal }) => callApi("/api/incidents/{incident}", { ...detailsFor(id), signal }),
  });
}

/** The example commands of each system, by role. */
export function useExampleCommands() {
  return useQuery({
    queryKey: ["example commands"],
    queryFn: ({ signal }) => callApi("/api/example-commands", { signal }),
  });
}

/** The action items that fit the affected service. */
export function useActionItems({ id, revision }: Incident, enabled: boolean) {
  return useQuery({
    enabled,
    queryKey: ["incident action items", id, revision],
    queryFn: ({ signal }) =>
      callApi("/api/incidents/{incident}/action-items", { ...detailsFor(id), signal }),
  });
}

export function useImport() {
  const queries = useQueryClient();
  return useMutation<Incident, Problem, ApiRequest<"/api/incidents">>({
    mutationFn: (body) => callApi("/api/incidents", { body }, "post"),
    onSuccess: (incident) => {
      queries.setQueryData(["incident", incident.id], incident);
    },
  });
}

export function useDelete() {
  const queries = useQueryClient();
  return useMutation<unknown, Problem, string>({
    mutationFn: (id) => callApi("/api/incidents/{incident}", detailsFor(id), "delete"),
    onSuccess: (_, id) => {
      forgetRules(id);
      forgetSteps(id);
      return queries.invalidateQueries({ queryKey: LIST });
    },
  });
}

/** Edits are sent one after the other, because each builds on the last revision. */
export function useEdit<E extends Edit>(id: string, edit: E) {
  const queries = useQueryClient();
  return useMutation<Incident, Problem, ApiRequest<Route<E>>>({
    scope: { id: `incident ${id}` },
    mutationFn: async (body) => {
      const route = `/api/incidents/{incident}/${edit}`;
      return (await (await send(route, { ...detailsFor(id), body }, "post")).json()) as Incident;
    },
    onSuccess: (incident) => {
      queries.setQueryData(["incident", id], incident);
    },
    onError: ({ status }) => {
      if (status === 409) {
        void queries.invalidateQueries({ queryKey: ["incident", id] });
      }
    },
  });
}

/** The replay as a scenario for a sandbox. */
export function usePlayback({ id }: Incident) {
  return useMutation<ApiResponse<"/api/incidents/{incident}/playback">, Problem>({
    mutationFn: () => callApi("/api/incidents/{incident}/playback", detailsFor(id)),
  });
}

export function useExport({ id }: Incident) {
  return useMutation<unknown, Problem>({
    mutationFn: async () => {
      const response = await send("/api/incidents/{incident}/report", detailsFor(id));
      saveFile(`incident-${id}.html`, await response.blob());
    },
  });
}

/** The latest analysis of one kind, polled while it runs. */
export function useAnalysis<K extends Kind>({ id, revision }: Incident, kind: K) {
  type Status = Statuses[K];
  const queries = useQueryClient();
  const queryKey = ["incident analysis", id, kind, revision];
  const request = async (method: string, body?: unknown) => {
    const response = await send(
      `/api/incidents/{incident}/${kind}`,
      { ...detailsFor(id), body },
      method,
    );
    return (await response.json()) as Status;
  };
  const { data, error } = useQuery<Status, Problem>({
    queryKey,
    queryFn: () => request("get"),
    refetchInterval: ({ state }) => (state.data?.state === "running" ? POLL_MILLIS : false),
  });
  useEffect(() => {
    // A fit changes the incident.
    if (data?.state === "done" && (kind === "fit" || kind === "causes")) {
      void queries.invalidateQueries({ queryKey: ["incident", id] });
    }
  }, [data, id, kind, queries]);
  const start = useMutation<Status, Problem, ApiRequest<Route<K>>>({
    mutationFn: (body) => request("post", body),
    onSuccess: () => queries.invalidateQueries({ queryKey }),
  });
  const stop = useMutation<unknown, Problem>({
    mutationFn: () => send(`/api/incidents/{incident}/${kind}`, detailsFor(id), "delete"),
    onSuccess: () => queries.invalidateQueries({ queryKey }),
  });
  return {
    status: data,
    problem: start.error ?? stop.error ?? error,
    isStarting: start.isPending,
    start: start.mutate,
    stop: stop.mutate,
  };
}

/** When the rows of a compressed incident happened in its replay; empty until that is known. */
export function useSimulatedRows(incident: Incident) {
  const { status } = useAnalysis(incident, "replay");
  return status?.outdated ? [] : (status?.result?.rows ?? []);
}
