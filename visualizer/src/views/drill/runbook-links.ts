import { useSessionStorage } from "@mantine/hooks";
import { useEffect, useEffectEvent } from "react";
import type { Schema } from "../../api/client";
import { useSandbox } from "../../state/sandbox";

interface Link {
  readonly from: string;
  readonly to: string;
}

const NO_LINKS: readonly Link[] = [];

/** The runbook that a step opens, if its command does nothing else. */
export function linkedRunbook(step: Schema<"Step">): string | undefined {
  return /^runbook ([a-z][a-z0-9-]*)$/.exec(step.run)?.[1];
}

/**
 * Opens the runbook that a step leads to, also when its command was typed. That happens once for
 * each link, so that the reader can return to the `origin`.
 */
export function useFollowedLinks(
  name: string,
  steps: readonly Schema<"Step">[] | undefined,
  choose: (runbook: string) => void,
) {
  const { id } = useSandbox();
  const [links, setLinks] = useSessionStorage({
    key: `skew runbook links ${id}`,
    defaultValue: NO_LINKS,
    getInitialValueInEffect: false,
  });
  const follow = (to: string) => {
    setLinks([...links, { from: name, to }]);
    choose(to);
  };
  const unvisited = steps
    ?.filter(({ state }) => state === "begun")
    .flatMap((step) => linkedRunbook(step) ?? [])
    .find((linked) => !links.some(({ from, to }) => from === name && to === linked));
  const onBegun = useEffectEvent(follow);
  useEffect(() => {
    if (unvisited !== undefined) {
      onBegun(unvisited);
    }
  }, [unvisited]);
  return { origin: links.findLast(({ to }) => to === name)?.from, follow };
}
