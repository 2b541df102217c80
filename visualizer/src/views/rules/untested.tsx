import { useMutation } from "@tanstack/react-query";
import { callApi, type Schema } from "../../api/client";
import type { Problem } from "../../api/problem";
import { Panel } from "../../widgets/panel";
import { ErrorMessage } from "../../widgets/error-message";
import type { Draft } from "./draft";
import { historyDraftOf } from "./history-draft";
import { ProposedProfile } from "./proposed-profile";
import { Reasons } from "./reasons";

/** The untested rules that the verdicts do not explain, and a profile that would test more. */
export function Untested(props: {
  report: Schema<"TuningReport">;
  order: Schema<"TuningOrder">;
  onStarted: (id: string) => void;
  change: (change: Partial<Draft>) => void;
}) {
  const { untested = [], rules, proposedProfile } = props.report;
  const retry = useMutation<{ id: string }, Problem, string>({
    mutationFn: (profile) => callApi("/api/tunings", { body: { ...props.order, profile } }, "post"),
    onSuccess: ({ id }) => {
      props.onStarted(id);
    },
  });
  // The server does not keep an upload, so only the form can send it again.
  const { uploads, incidentFiles } = historyDraftOf(props.order);
  const canRepeat = uploads.length === 0 && incidentFiles.length === 0;
  const putInForm = (profile: string) => {
    props.change({ profile });
  };
  const judged = new Set(rules.filter(({ verdict }) => verdict).map(({ name }) => name));
  const rest = untested.filter(({ rule, cause }) => cause === "partial" || !judged.has(rule));
  const lines = rest.map(({ rule, cause, reason }) => ({
    name: cause === "partial" ? `${rule} (in part)` : rule,
    texts: [reason],
  }));
  return lines.length === 0 && !proposedProfile ? null : (
    <Panel title="Not tested" flush>
      {proposedProfile && (
        <ProposedProfile
          proposal={proposedProfile}
          action={canRepeat ? "Evaluate with this profile" : "Use this profile"}
          loading={retry.isPending}
          onUse={canRepeat ? retry.mutate : putInForm}
        />
      )}
      {retry.error && <ErrorMessage problem={retry.error} />}
      <Reasons lines={lines} />
    </Panel>
  );
}
