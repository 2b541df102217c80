/** A word that a new on-call engineer may not know. */
export interface Entry {
  readonly name: string;
  readonly meaning: string;
  /** A regular expression for its forms in prose (default: the name and its plural). */
  readonly forms?: string;
}

export const GLOSSARY = [
  {
    name: "page",
    forms: "paged|pager|(?<=\\b(?:a|the|first) )page(?! loads?| views?| cache)",
    meaning: "In on-call work, an alert urgent enough to interrupt or wake you.",
  },
  {
    name: "runbook",
    meaning: "Written steps for investigating and repairing one kind of problem.",
  },
  {
    name: "mitigate",
    forms: "mitigat(?:e[ds]?|ion|ing)",
    meaning: "To stop the harm to users, even before you know or have fixed its cause.",
  },
  {
    name: "escalate",
    forms: "escalat(?:e[ds]?|ion|ing)",
    meaning: "To call in the team that owns a part, or anyone who can do what you cannot.",
  },
  {
    name: "postmortem",
    meaning: "A report after an incident: what happened, why, and what will change.",
  },
  {
    name: "rollback",
    forms: "rollbacks?|roll(?:s|ed|ing)? back",
    meaning: "A return to the version and settings that ran before a change.",
  },
  {
    name: "rollout",
    meaning: "The gradual replacement of a program's running copies with a new revision.",
  },
  {
    name: "revision",
    meaning:
      "A numbered state. A deployment gets one with each release or changed setting, and etcd with each write.",
  },
  { name: "pod", meaning: "One running copy of a program in Kubernetes." },
  {
    name: "deployment",
    meaning: "The Kubernetes object that keeps a number of identical pods running.",
  },
  { name: "ingress", meaning: "The proxy through which users' requests enter the system." },
  { name: "latency", meaning: "The time that a request or a message takes." },
  { name: "p50", meaning: "The median: half of the requests are faster than this." },
  {
    name: "p99",
    meaning: "The 99th percentile: 99 of 100 requests are faster than this, and one is slower.",
  },
  {
    name: "SLO",
    meaning: "Service level objective: a target such as “99.9 % of requests succeed over 30 days”.",
  },
  {
    name: "error budget",
    meaning:
      "The failures that an objective allows. A target of 99.9 % allows one request in 1,000.",
  },
  {
    name: "burn rate",
    meaning:
      "How fast the error budget is spent. At 1 it lasts exactly its period; at 10, a tenth of it.",
  },
  {
    name: "trace",
    meaning: "The path of one request through the services, with the time and result of each call.",
  },
  {
    name: "PromQL",
    meaning: "The query language of Prometheus, in which charts and alerts are written.",
  },
  {
    name: "connection pool",
    meaning:
      "A limited set of open connections that requests share. When all are in use, requests wait.",
  },
  {
    name: "timeout",
    meaning: "How long to wait before giving up. The other side may still have done the work.",
  },
  {
    name: "retry storm",
    meaning: "Callers repeat failed requests, and that extra load causes more failures.",
  },
  {
    name: "circuit breaker",
    meaning:
      "Stops calls to a failing service for a while, so that callers fail fast and it can recover.",
  },
  {
    name: "idempotent",
    forms: "idempoten(?:t|cy)",
    meaning: "Safe to repeat: doing it twice has the same effect as doing it once.",
  },
  {
    name: "Raft",
    meaning:
      "The protocol by which the members of etcd elect a leader and agree on the order of writes.",
  },
  {
    name: "quorum",
    meaning:
      "The members that must answer for a decision to count. Usually a majority, such as 3 of 5, because any two majorities share a member.",
  },
  {
    name: "leader",
    meaning: "The elected member that puts writes in order and sends them to the others.",
  },
  {
    name: "follower",
    meaning: "A member that copies the leader's log. It seeks election if the leader falls silent.",
  },
  {
    name: "election",
    meaning: "A vote for a new leader. A candidate needs a majority of all members.",
  },
  {
    name: "term",
    forms: "(?<!\\b(?:long|short) )terms?(?! of)",
    meaning:
      "The number of an election round. A member votes once per term, so a term has at most one leader.",
  },
  { name: "heartbeat", meaning: "A regular message that tells others that its sender is alive." },
  {
    name: "commit",
    forms: "commit(?:s|ted)?",
    meaning: "To make a write final. In Raft, a majority must have stored it first.",
  },
  {
    name: "partition",
    forms: "partition(?:s|ed)?",
    meaning:
      "In a network, a fault that keeps groups of running machines from reaching each other. In a queue, one ordered part of its messages.",
  },
  {
    name: "split brain",
    forms: "split[ -]brain",
    meaning: "Two parts of a system both act as if they were in charge, so their data can diverge.",
  },
  {
    name: "primary",
    meaning: "The database server that accepts writes. Replicas copy them from it.",
  },
  {
    name: "replica",
    meaning:
      "One of several copies: a server that holds a copy of the data, or one pod of a deployment.",
  },
  {
    name: "replication lag",
    meaning: "How far a replica is behind the primary. Reads from it miss the newest writes.",
  },
  {
    name: "failover",
    meaning: "Making a replica the primary. Writes that it has not received can be lost.",
  },
  { name: "stale read", meaning: "A read that returns an older value than one already written." },
  { name: "clock skew", meaning: "The difference between the clocks of two machines." },
  {
    name: "NTP",
    meaning: "Network Time Protocol, by which machines set their clocks from time servers.",
  },
  {
    name: "last write wins",
    forms: "last[ -]write[ -]wins",
    meaning:
      "Of two versions, the one with the later timestamp is kept. A wrong clock can make an older write win.",
  },
  {
    name: "Byzantine",
    meaning: "Describes a member that gives wrong or contradictory answers instead of stopping.",
  },
  {
    name: "sandbox",
    meaning: "A simulated system of your own. Nothing that you do in it touches a real one.",
  },
  { name: "virtual time", meaning: "The clock of a simulation. It can pause, or skip ahead." },
  {
    name: "seed",
    meaning: "The number that decides everything random in a run, so that the run can be repeated.",
  },
] as const satisfies readonly Entry[];

export type TermName = (typeof GLOSSARY)[number]["name"];

/** One group for each entry. Parts of names and paths, such as `pod-quota`, do not match. */
const TERMS = new RegExp(
  `(?<![\\w/-])(?:${GLOSSARY.map(({ name, forms }: Entry) => `(${forms ?? `${name}s?`})`).join("|")})(?![\\w/-])`,
  "gi",
);

export interface Piece {
  readonly text: string;
  readonly term?: TermName;
}

/** Splits prose at the first use of each term that is not in `seen`, and adds those to it. */
export function splitAtTerms(text: string, seen: Set<TermName>): Piece[] {
  const pieces: Piece[] = [];
  let end = 0;
  for (const match of text.matchAll(TERMS)) {
    const term = GLOSSARY.find((_, i) => match[i + 1] !== undefined)?.name;
    if (term !== undefined && !seen.has(term)) {
      seen.add(term);
      pieces.push({ text: text.slice(end, match.index) }, { text: match[0], term });
      end = match.index + match[0].length;
    }
  }
  return [...pieces, { text: text.slice(end) }];
}
