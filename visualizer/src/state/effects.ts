import { callApi } from "../api/client";
import { useLive } from "./queries";

/** What the run has done to its users so far, and the faults and actions that it has had. */
export function useEffects() {
  return useLive(["effects"], (details) => callApi("/api/sandboxes/{id}/effects", details), 5);
}
