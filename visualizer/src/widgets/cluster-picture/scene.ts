import { callApi, type Schema } from "../../api/client";
import { useAtTime } from "../../state/queries";
import { useSandbox } from "../../state/sandbox";

export type Step = Schema<"SceneStep">;

export type FaultyLink = Schema<"FaultyLink">;

/** Everything that the view draws, from one response, so that it all belongs to one instant. */
export function useScene(key: string) {
  const { isRestricted, isTrainer } = useSandbox();
  return useAtTime(
    ["scene", isRestricted, isTrainer, key],
    (details) =>
      callApi("/api/sandboxes/{id}/map", {
        ...details,
        query: { ...details.query, internals: "true", key },
      }),
    0.1,
  );
}
