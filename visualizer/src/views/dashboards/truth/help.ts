import type { HelpById, PanelHelp } from "../../../widgets/dashboard";

const NO_CONFLICTS = "No data: no store node reports conflicts.";
const NO_REPLICAS = "No data: no replica reports its lag.";
const NO_VERSIONS = "No data: no node reports its version.";

/** Help for the panels of the `truth-health` dashboard. */
export const HEALTH: HelpById = {
  "quorum-failures": {
    why: "A write that misses its quorum is rejected or stored on too few nodes to survive a crash. A single restart causes a few failures; 1 % over five minutes means that some clients cannot reach a majority.",
    noData: "No data: no quorum writes in the last five minutes.",
  },
  "consistency-lag": {
    why: "How stale a read from a replica can be. For the quorum store, this is the age of the oldest write that a replica has not acknowledged. After a few seconds, users notice that their changes are missing and submit them again. A stopped MySQL replica reports no lag, so it is counted separately.",
    noData: NO_REPLICAS,
  },
  "fork-length": {
    why: "Log entries that a leaderless member has appended but cannot commit. One may be in flight at any time. Two or more are likely to conflict with the majority's log and be discarded.",
    noData: "No data: no consensus group reports log metrics.",
  },
  "byzantine-alerts": {
    why: "A node is quarantined when it sends conflicting data to different peers. Investigate one quarantined node the same day. With two, a quorum may no longer have an honest majority.",
    noData: "No data: no store node reports Byzantine fault metrics.",
  },
  "conflict-resolution": {
    why: "Concurrent updates to the same object in the last 24 hours. Most merge automatically. Each manual merge takes several minutes, so 50 take a working day.",
    noData: NO_CONFLICTS,
  },
};

export const VERSIONS: PanelHelp = {
  why: "Two versions are normal during a rollout. A third indicates an unfinished rollout, and merge logic may differ between nodes.",
  noData: NO_VERSIONS,
};

export const CONFIDENCE: PanelHelp = {
  why: "Each factor is 100 % when its component is healthy, so any one of them can lower the score. Below 99 %, one response in a hundred may be wrong. Below 90 %, do not rely on the cluster's data.",
  noData: "No data yet.",
};

/** Help for the panels of the `truth-audit` dashboard. */
export const AUDIT: HelpById = {
  "partitioned-nodes": {
    why: "A node that has no leader, or that its peers mark as down, may serve stale data. Expect none except during restarts.",
    noData: "No data: no member reports its leader status.",
  },
  "version-mismatch": {
    why: "Different versions may interpret the same data differently. A mismatch is expected only during a rollout.",
    noData: NO_VERSIONS,
  },
  "replica-staleness": {
    why: "The lag of the most stale replica, which an average would hide.",
    noData: NO_REPLICAS,
  },
  "conflict-backlog": {
    why: "Objects with siblings that await a manual merge. A read may return any of the values.",
    noData: NO_CONFLICTS,
  },
};

/** Help for the panels of the `standup` dashboard. */
export const STANDUP: HelpById = {
  "clock-skew": {
    why: "Timestamps decide which write wins. Above 100 ms, one user's consecutive writes can be reordered. At 500 ms, leases and certificate checks start to fail.",
    noData: "No data: no clock metrics yet.",
  },
  "retry-loops": {
    why: "Retries help only when they succeed. Below a 90 % success rate, they mostly add load to a service that is already slow.",
    noData: "No data: no service reports request counts.",
  },
  "concurrent-writes": {
    why: "Conflicts are normal when several nodes accept writes. Review those that could not be merged automatically.",
    noData: NO_CONFLICTS,
  },
};
