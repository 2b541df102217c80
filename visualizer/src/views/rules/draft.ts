import { useState } from "react";
import type { Schema } from "../../api/client";
import { filesOf, type Monitoring, monitoringOf, type NamedFile } from "../../state/monitoring";

/** What somebody wants to have judged, or searched around. */
export interface Draft extends Monitoring {
  /** Another version to compare with; empty for none. */
  readonly against: readonly NamedFile[];
  /** A name, or the text of a scenario file; empty for automatic faults. */
  readonly scenario: string;
  readonly firstSeed: number;
  readonly lastSeed: number;
  /** Weekly rates of routine events, as `rolling-restart=2`; empty for the defaults. */
  readonly baseline: string;
  /** Requirements, as `recall>=0.95`. */
  readonly require: string;
  readonly allowUntested: boolean;
  readonly allowUndelivered: boolean;
  readonly runs: number;
  readonly searchSeed: number;
}

const KEY = "skew rules";

/** Every seed runs all automatic faults, but only one fault of a scenario. */
export const defaultSeeds = (scenario: string) => (scenario === "" ? 4 : 20);

const BEGINNING: Omit<Draft, "rules"> = {
  routing: "",
  profile: "",
  against: [],
  scenario: "",
  baseline: "",
  require: "",
  allowUntested: false,
  allowUndelivered: false,
  firstSeed: 1,
  lastSeed: defaultSeeds(""),
  runs: 200,
  searchSeed: 1,
};

/** What an order of the server says of it. */
export function draftOf(order: Schema<"TuningOrder"> | Schema<"SearchOrder">): Partial<Draft> {
  const { scenario = "" } = order;
  const common = {
    scenario: typeof scenario === "string" ? scenario : JSON.stringify(scenario, null, 2),
    ...monitoringOf(order),
  };
  if ("runs" in order || "promises" in order) {
    return { ...common, runs: order.runs ?? BEGINNING.runs, searchSeed: order.seed ?? 1 };
  }
  const tuning = order as Schema<"TuningOrder">;
  const { firstSeed = 1, baseline = "", require = "" } = tuning;
  return {
    ...common,
    against: filesOf(tuning.against),
    firstSeed,
    lastSeed: tuning.lastSeed ?? firstSeed + defaultSeeds(common.scenario) - 1,
    require,
    allowUntested: tuning.allowUntested ?? false,
    allowUndelivered: tuning.allowUndelivered ?? false,
    baseline:
      typeof baseline === "string"
        ? baseline
        : Object.entries(baseline)
            .map((rate) => rate.join("="))
            .join(","),
  };
}

/**
 * What is in the form: that of the link that was opened, until somebody changes it. What was written
 * last is still there tomorrow.
 *
 * @param id of what the link shows, null for none
 * @param asked what was asked for then, once that is known
 * @param usual rules to begin with
 */
export function useDraft(
  id: string | null,
  asked: Partial<Draft> | undefined,
  usual: readonly NamedFile[],
) {
  const [own, setOwn] = useState(read);
  const [changedFor, setChangedFor] = useState<string | null>();
  const isOwn = changedFor === id || asked === undefined;
  const draft: Draft = { rules: usual, ...own, ...(isOwn ? {} : asked) };
  return {
    draft,
    change: (change: Partial<Draft>) => {
      const next = { ...draft, ...change };
      setOwn(next);
      setChangedFor(id);
      save(next);
    },
  };
}

/** Routing is not saved, because it can contain credentials. */
function save(draft: Draft): void {
  try {
    localStorage.setItem(KEY, JSON.stringify({ ...draft, routing: "" }));
  } catch {
    localStorage.removeItem(KEY); // over the quota: do not restore an outdated draft
  }
}

/** Earlier versions saved the rules as one text. */
type Saved = Partial<
  Omit<Draft, "rules" | "against"> & Record<"rules" | "against", Schema<"Rules">>
>;

function read(): typeof BEGINNING & Partial<Draft> {
  try {
    const { rules, against, ...rest } = JSON.parse(localStorage.getItem(KEY) ?? "{}") as Saved;
    return {
      ...BEGINNING,
      ...rest,
      against: filesOf(against),
      ...(rules !== undefined && { rules: filesOf(rules) }),
    };
  } catch {
    return BEGINNING;
  }
}
