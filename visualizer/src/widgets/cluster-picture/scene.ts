import { type ApiResponse, callApi, type Schema } from "../../api/client";
import { useAtTime } from "../../state/queries";
import { useSandbox } from "../../state/sandbox";

export type Scene = ApiResponse<"/api/sandboxes/{id}/map">;

export type Step = Schema<"SceneStep">;

export type FaultyLink = Schema<"FaultyLink">;

/** Everything that the view draws, from one response, so that it all belongs to one instant. */
export function useScene(key = "") {
  const { isRestricted, isTrainer } = useSandbox();
  return useAtTime(
    ["scene", isRestricted, isTrainer, key],
    (details) =>
      callApi("/api/sandboxes/{id}/map", {
        ...details,
        query: { ...details.query, internals: "true", picture: "true", key },
      }),
    0.1,
  );
}

/** The servers of a step, with the clients that use them and without other messages. */
export function sceneAt(
  { virtualSeconds, nodes, links }: Step,
  { picture, groups = [] }: Scene,
): Scene {
  const names = new Set(nodes.map(({ name }) => name));
  const connections = (picture?.connections ?? []).map(({ from, to }) => ({ from, to }));
  const clients = (picture?.clients ?? []).filter(({ name }) =>
    connections.some(({ from, to }) => from === name && names.has(to)),
  );
  return {
    virtualSeconds,
    nodes,
    links,
    groups,
    picture: { clients, connections, silentLeaders: [] },
  };
}
