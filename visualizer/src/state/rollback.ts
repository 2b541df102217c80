import { useState } from "react";
import type { Seconds } from "../base/time";

/**
 * The time reached before the clock jumped back, until it catches up. This happens when the server
 * crashes and resumes from its last stored state.
 */
export function useRollback(now: Seconds): Seconds | undefined {
  const [latest, setLatest] = useState(now);
  if (now > latest) {
    setLatest(now);
  }
  return now < latest ? latest : undefined;
}
