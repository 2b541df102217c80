import { useRef } from "react";
import { type ApiResponse, callApi } from "../../api/client";
import { virtualTime } from "../../state/clock";
import { useAtTime } from "../../state/queries";
import { useClock, useSandbox } from "../../state/sandbox";
import type { Write } from "./write";

type Traffic = ApiResponse<"/api/sandboxes/{id}/network">;

export type BadLink = Traffic["links"][number];

export type Message = Traffic["messages"][number];

/** The network state that trainers see. */
export interface Network {
  readonly links: readonly BadLink[];
  /** Recent messages to animate; empty at high speeds. */
  readonly messages: readonly Message[];
  /** In order of first appearance, which determines their colors. */
  readonly channels: readonly string[];
  /** The latest write of each coordinator. */
  readonly writes: readonly Write[];
}

const EMPTY: Network = { links: [], messages: [], channels: [], writes: [] };

/** The playback delay, so that arrival times are known. */
export const LAG_SECONDS = 1.5;

export const MAX_ANIMATED_SPEED = 0.1;

/** The network state at the selected time; only links for a past time, and empty for on-call users. */
export function useNetwork(): Network {
  const { isTrainer } = useSandbox();
  const clock = useClock();
  const before = useRef({ ...EMPTY, until: 0 });
  const { data } = useAtTime(
    ["network", isTrainer],
    async (details) => {
      if (!isTrainer) {
        return EMPTY;
      }
      if (details.query !== undefined) {
        const { links } = await callApi("/api/sandboxes/{id}/network", details);
        return { ...EMPTY, links };
      }
      const now = virtualTime(clock, performance.now());
      const old = before.current;
      const after =
        clock.speed <= MAX_ANIMATED_SPEED ? Math.max(old.until, now - clock.speed * 5) : now;
      const response = await callApi("/api/sandboxes/{id}/network", {
        ...details,
        query: { after: String(Math.max(after, 0)) },
      });
      const shown = response.virtualSeconds - clock.speed * (LAG_SECONDS + 2);
      const messages =
        clock.speed <= MAX_ANIMATED_SPEED
          ? [...old.messages.filter((each) => each.arrived > shown), ...response.messages]
          : [];
      const channels = [
        ...new Set([...old.channels, ...messages.map((message) => message.channel)]),
      ];
      const { links, writes, virtualSeconds: until } = response;
      before.current = { links, messages, channels, writes, until };
      return before.current;
    },
    0,
  );
  return data ?? EMPTY;
}
