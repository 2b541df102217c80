import { keepPreviousData, useQuery } from "@tanstack/react-query";
import { callApi, type Schema } from "../../api/client";
import type { Problem } from "../../api/problem";
import { stopwatch } from "../../base/time";
import { useClock, useSandbox } from "../../state/sandbox";
import { Medal } from "../../widgets/medal";
import { ErrorMessage } from "../../widgets/error-message";
import { Debrief } from "./course";
import styles from "./drill.module.css";
import { Entries } from "./entries";
import { Outcome } from "./outcome";
import { Postmortem } from "./postmortem";
import { Report } from "./report";
import { useDrillState } from "./drill-state";

/** Each score replays the whole run, so its cost grows with the run. */
const SCORE_MILLIS = 60_000;
const FIRST_SCORES_MILLIS = 10_000;

/** The current score: injected faults, diagnoses and medals. */
export function Medals() {
  const { id, details, isDrill } = useSandbox();
  const { state } = useClock();
  const { data: drill } = useDrillState();
  const isOver = state === "over";
  const {
    data: score,
    error,
    refetch,
  } = useQuery<Schema<"Score">, Problem>({
    queryKey: ["score", id, isOver, drill?.claims.length, drill?.statusUpdates?.length],
    enabled: drill !== undefined,
    placeholderData: keepPreviousData,
    queryFn: ({ signal }) => callApi("/api/sandboxes/{id}/drill/score", { ...details, signal }),
    refetchInterval: ({ state: { data } }) =>
      state === "running" && (data?.faults.length === 0 ? FIRST_SCORES_MILLIS : SCORE_MILLIS),
  });
  if (!score) {
    return error ? (
      <ErrorMessage problem={error} retry={refetch} />
    ) : (
      <p className="dim">Replaying the drill to score it…</p>
    );
  }
  if (score.faults.length === 0 && !isOver) {
    return null;
  }
  // Nobody can fail a free sandbox without trying to diagnose it.
  if (!isDrill && score.claims.length === 0) {
    return (
      <section>
        <h2>Impact</h2>
        <Outcome score={score} isOver={isOver} />
        <Report />
        {isOver && <Postmortem />}
      </section>
    );
  }
  return (
    <section>
      <h2>
        {isOver ? "Final score" : "Score so far"}: <Medal medal={score.medal} />
        {score.assisted && " (assisted)"}
      </h2>
      <Outcome score={score} isOver={isOver} />
      {score.faults.map((fault) => (
        <div key={fault.entry} className={styles.fault}>
          <p>
            <b>{fault.class}</b> on {fault.nodes?.length ? fault.nodes.join(", ") : "all nodes"}{" "}
            since {stopwatch(fault.began ?? 0, 0)}
          </p>
          <Mark what="detection" mark={fault.detection} />
          <Mark what="resolution" mark={fault.resolution} />
        </div>
      ))}
      <Mark what="diagnosis" mark={score.calm} />
      <Mark what="data loss" mark={score.dataLoss} />
      <Mark what="harm" mark={score.harm} />
      <p className="dim">The lowest of these medals is the result. Bronze is a pass.</p>
      <Diagnoses score={score} refused={drill?.refusedClaims ?? []} />
      <Report />
      {isOver && <Postmortem />}
      {drill?.course?.debrief && <Debrief drill={drill.course} />}
    </section>
  );
}

function Diagnoses(props: { score: Schema<"Score">; refused: readonly Schema<"RefusedClaim">[] }) {
  const entries = [
    ...props.score.claims.map(({ at = 0, claim, right, explanation }) => ({
      at,
      text: (
        <>
          {claim} <b>{right ? "correct" : "incorrect"}</b>{" "}
          <span className="dim">{explanation}</span>
        </>
      ),
    })),
    ...props.refused.map(({ at, claim, reason }) => ({
      at,
      text: (
        <>
          {claim} <b>refused</b> <span className="dim">{reason}</span>
        </>
      ),
    })),
  ].sort((a, b) => a.at - b.at);
  return entries.length > 0 && <Entries label="Diagnoses" of={entries} />;
}

function Mark(props: { what: string; mark: Schema<"Mark"> | undefined }) {
  return (
    props.mark && (
      <p className={styles.mark}>
        <span>{props.what}</span>
        <Medal medal={props.mark.medal} />
        <span className="dim">{props.mark.evidence}</span>
      </p>
    )
  );
}
