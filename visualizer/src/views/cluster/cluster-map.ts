import { callApi, type Schema } from "../../api/client";
import { useAtTime } from "../../state/queries";

export type Machine = Schema<"Machine">;

/** All nodes at the selected time. */
export function useClusterMap() {
  return useAtTime(["map"], (details) => callApi("/api/sandboxes/{id}/map", details), 0.1);
}
