import { callApi } from "../../api/client";
import { useOnce } from "../../state/queries";

/** A class without an entry here is described by its aliases. */
const DESCRIPTIONS: Readonly<Record<string, string>> = {
  partition: "nodes cannot reach each other",
  delay: "high network latency",
  "message-loss": "packet loss",
  duplicates: "messages are delivered twice",
  reordering: "messages arrive out of order",
  "clock-skew": "clocks are out of sync",
  "mixed-versions": "nodes run different versions",
  "lying-node": "a Byzantine node sends false data",
  "replica-lag": "replicas are behind",
  failover: "a replica was promoted",
  crash: "a node is down",
  pause: "a process is up but stalled",
  "slow-node": "a node is short of CPU",
  disk: "a disk is slow or full",
  memory: "a host is short of memory",
  "file-descriptors": "a process or host has run out of file descriptors",
  conntrack: "a host's connection tracking table is full",
  "connection-leak": "a client uses up the database's connections",
  "long-transaction": "an open transaction blocks others",
  "compaction-backlog": "compaction cannot keep up with writes",
  overload: "traffic exceeds the normal load",
  "slow-service": "a service responds slowly",
  "failing-service": "a service returns errors",
  "retry-storm": "retries amplify the load",
  nothing: "no fault; the system is healthy",
};

/** The fault classes that the server accepts in a diagnosis, with their descriptions. */
export function useFaultClasses(): ReadonlyMap<string, string> {
  const { data } = useOnce(
    ["fault classes"],
    (details) => callApi("/api/sandboxes/{id}/drill/classes", details),
    true,
  );
  const classes = [...(data?.classes ?? []), { name: "nothing", aliases: [] }];
  return new Map(
    classes.map(({ name, aliases }) => [name, DESCRIPTIONS[name] ?? aliases.join(", ")]),
  );
}
