import type { Machine } from "../../state/cluster-map";

/** A healthy node for tests, which reports the peers in `misses` as unreachable. */
export const node = (name: string, misses: string[], more: Partial<Machine> = {}): Machine => ({
  name,
  role: "etcd",
  roleLabel: "etcd",
  shape: "hexagon",
  region: "eu-west",
  status: "running",
  version: "3.4.23",
  clockOffsetSeconds: 0,
  queueSeconds: 0,
  cordoned: false,
  quarantined: false,
  misses,
  ...more,
});
