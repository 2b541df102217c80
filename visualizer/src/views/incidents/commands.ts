import type { Incident } from "./incidents";

/** Common faults and repairs for the nodes of a scenario. Any other command can be typed. */
export function commandExamples(
  { nodes, events }: Pick<Incident, "nodes" | "events">,
  row: number,
  byRole: Readonly<Record<string, readonly string[]>>,
): string[] {
  const servers = nodes.filter((node) => !node.startsWith("client-"));
  const isDetected = events.some((each) => each.row === row && each.detected);
  const faults = events.filter(
    (each) => !isDetected && each.row < row && each.command.startsWith("chaos "),
  );
  return [
    ...faults.map((each) => `end row-${each.row + 1}`),
    "chaos network heal",
    "chaos clear",
    ...servers.flatMap((node) => [
      `chaos node crash --nodes ${node}`,
      `chaos node restart --nodes ${node}`,
      `chaos node pause --nodes ${node}`,
      `chaos node slow --nodes ${node} --factor 10`,
      `chaos node disk --nodes ${node} --fault slow --latency 500ms`,
      `chaos node disk --nodes ${node} --fault full`,
      `chaos network partition --nodes ${node}`,
      `chaos network delay --nodes ${node} --latency 200ms`,
      `chaos network loss --nodes ${node} --probability 10%`,
      `chaos time jump --nodes ${node} --by +30s`,
      ...Object.entries(byRole)
        .filter(([role]) => node.startsWith(`${role}-`))
        .flatMap(([, commands]) => commands.map((each) => each.replaceAll("NODE", node))),
    ]),
  ];
}
