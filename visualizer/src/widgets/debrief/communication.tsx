import type { Schema } from "../../api/client";
import { Entries } from "../entries";
import { StatusUpdates } from "../status-updates";
import { Part } from "./part";

type Score = Schema<"Score">;

/** What users and stakeholders were told, beside what was true. */
export function Communication({ score }: { score: Score }) {
  const { usersTold, statusUpdates = [], stakeholderNotes = [] } = score;
  return (
    (usersTold !== undefined || statusUpdates.length + stakeholderNotes.length > 0) && (
      <Part title="Communication">
        {usersTold !== undefined && <p>{usersTold}</p>}
        {statusUpdates.length > 0 && <StatusUpdates of={statusUpdates} />}
        {stakeholderNotes.length > 0 && <p>{stakeholderNotes.join(" ")}</p>}
      </Part>
    )
  );
}

/** The claims with their verdicts, including those that were refused. */
export function Diagnoses({ score }: { score: Score }) {
  const entries = [
    ...score.claims.map(({ at = 0, claim, right, explanation }) => ({
      at,
      text: <Verdict claim={claim} verdict={right ? "correct" : "incorrect"} why={explanation} />,
    })),
    ...(score.refusedClaims ?? []).map(({ at, claim, reason }) => ({
      at,
      text: <Verdict claim={claim} verdict="refused" why={reason} />,
    })),
  ].sort((a, b) => a.at - b.at);
  return (
    entries.length > 0 && (
      <Part title="Diagnoses">
        <Entries label="Diagnoses" of={entries} />
      </Part>
    )
  );
}

function Verdict(props: { claim: string | undefined; verdict: string; why: string | undefined }) {
  return (
    <>
      {props.claim} <b>{props.verdict}</b> <span className="dim">{props.why}</span>
    </>
  );
}
