import type { Schema } from "../../api/client";
import { plural } from "../../base/plural";
import { duration } from "../../base/time";
import { count } from "./format";
import { detectionText } from "./threshold-setting";

type Tally = Schema<"HistoryTally">;

/** For example, `1 of 1 incident, 4h ahead, 2 false pages per week, 3 undecided notifications`. */
export function tallyText(tally: Tally): string {
  const { incidents, caught, falsePages, falsePagesPerWeek } = tally;
  const { medianLeadSeconds = 0, undecidedPages = 0, noiseWarnings = 0 } = tally;
  const noisePerWeek =
    falsePagesPerWeek === null || undecidedPages === 0
      ? falsePagesPerWeek
      : (falsePagesPerWeek * (falsePages - undecidedPages)) / falsePages;
  const kind = noiseKind(falsePages - undecidedPages, noiseWarnings);
  const noise = `${count(noisePerWeek)} false ${kind}${noisePerWeek === 1 ? "" : "s"} per week`;
  return [
    ...(incidents > 0 ? [`${caught} of ${plural(incidents, "incident")}`] : []),
    ...(medianLeadSeconds > 0 ? [timingText(tally)] : []),
    ...(undecidedPages === 0 || falsePages > undecidedPages ? [noise] : []),
    ...(undecidedPages > 0 ? [plural(undecidedPages, "undecided notification")] : []),
  ].join(", ");
}

function noiseKind(notifications: number, warnings: number): string {
  if (warnings === 0) {
    return "page";
  }
  return warnings === notifications ? "warning" : "notification";
}

/** The lead time, or else the time to detect. */
export function timingText({ medianSeconds, medianLeadSeconds = 0 }: Tally): string {
  return medianLeadSeconds > 0
    ? `${duration(medianLeadSeconds)} ahead`
    : detectionText(medianSeconds);
}

/** For example, `1 real, 14 noise`; empty if there are none. */
export function episodesText(counts: Schema<"RuleHistory">["episodeCounts"]): string {
  if (counts === undefined) {
    return "";
  }
  const { real, "early-warning": early, noise, undecided } = counts;
  return [
    ...(real > 0 ? [`${real} real`] : []),
    ...(early > 0 ? [plural(early, "early warning")] : []),
    ...(noise > 0 ? [`${noise} noise`] : []),
    ...(undecided > 0 ? [`${undecided} undecided`] : []),
  ].join(", ");
}
