import { callApi } from "../../api/client";
import { useLive } from "../../state/queries";

/** The drill's diagnoses and hints so far. */
export function useDrillState() {
  return useLive(["said"], (details) => callApi("/api/sandboxes/{id}/drill", details));
}
