import type { Machine } from "../../state/cluster-map";
import type { Fault } from "../../state/marks";
import type { Preset } from "../fault-presets";
import type { Wire } from "./wires";

/** What a user can do to a server. */
export function nodeActions({ name, status }: Machine): Preset[] {
  if (status !== "running") {
    return [];
  }
  return [
    ["Stop it", `chaos node crash --nodes ${name}`],
    ["Freeze it", `chaos node pause --nodes ${name}`],
    ["Cut it off from the other servers", `chaos network partition --nodes ${name}`],
    ["Set its clock 30s ahead", `chaos time jump --by +30s --duration 10m --nodes ${name}`],
    ["Set its clock 30s back", `chaos time jump --by -30s --duration 10m --nodes ${name}`],
  ];
}

/** What a user can do to the link between two machines. */
export function linkActions({ a, b, state }: Wire): Preset[] {
  if (state === "cut") {
    return [];
  }
  const ends = `--peers ${b.id} --nodes ${a.id}`;
  return [
    ["Cut it", `chaos network partition ${ends}`],
    ["Lose 30 % of its packets", `chaos network loss --probability 30% ${ends}`],
    ["Delay it by 200ms", `chaos network delay --latency 200ms ${ends}`],
  ];
}

/** Ends each active fault that was aimed at one of the machines. */
export function endActions(faults: readonly Fault[], machines: readonly string[]): Preset[] {
  return faults
    .filter(({ to, nodes }) => to === null && nodes.some((name) => machines.includes(name)))
    .flatMap(({ id, text }) =>
      id === undefined ? [] : [[`End the fault "${text}"`, `chaos end --id ${id}`] as const],
    );
}
