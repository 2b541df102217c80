import type { Schema } from "../../api/client";
import { duration } from "../../base/time";
import { Medal } from "../../widgets/medal";
import { hadHelp, type Progress } from "./course";

type Attempt = Schema<"Attempt">;

function qualifier(attempt: Attempt): string {
  if (attempt.abandoned) {
    return " (abandoned)";
  }
  return attempt.assisted === undefined && !attempt.team && attempt.medal !== "fail"
    ? " (help unknown)"
    : "";
}

/** A medal with its time to resolve. One that was earned with help says so first, without color. */
export function AttemptResult({ attempt }: { attempt: Attempt }) {
  return (
    <>
      {hadHelp(attempt) ? (
        `${attempt.team ? "team" : "assisted"}: ${attempt.medal}`
      ) : (
        <Medal medal={attempt.medal} />
      )}
      <span className="dim">
        {attempt.timeToResolve !== null && ` in ${duration(Math.ceil(attempt.timeToResolve))}`}
        {qualifier(attempt)}
      </span>
    </>
  );
}

/** The best result in a drill, and whether the last attempt was abandoned. */
export function BestResult(props: { result: Progress["results"][number] }) {
  const { best, last } = props.result;
  return (
    <>
      <AttemptResult attempt={best} />
      {last.abandoned && !best.abandoned && <span className="dim"> (last attempt abandoned)</span>}
    </>
  );
}
