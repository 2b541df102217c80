import { useMutation } from "@tanstack/react-query";
import { callApi, type Schema } from "../../api/client";
import type { Problem } from "../../api/problem";
import { tokenFor } from "../../state/tokens";
import { Panel } from "../../widgets/panel";
import { ErrorMessage } from "../../widgets/error-message";
import { ProposedProfile } from "./proposed-profile";
import { Reasons } from "./reasons";

/** The rules that a tuning could not exercise, and why. */
export function Untested(props: {
  report: Schema<"TuningReport">;
  order: Schema<"TuningOrder">;
  onStarted: (id: string) => void;
}) {
  const { untested = [], proposedProfile } = props.report;
  const retry = useMutation<{ id: string }, Problem, string>({
    mutationFn: (profile) =>
      callApi(
        "/api/tunings",
        { body: { ...props.order, profile }, token: tokenFor("server") },
        "post",
      ),
    onSuccess: ({ id }) => {
      props.onStarted(id);
    },
  });
  const lines = untested.map(({ rule, cause, reason }) => ({
    name: cause === "partial" ? `${rule} (in part)` : rule,
    texts: [reason],
  }));
  return lines.length === 0 ? null : (
    <Panel title="Not tested" flush>
      {proposedProfile && (
        <ProposedProfile
          proposal={proposedProfile}
          action="Evaluate with this profile"
          loading={retry.isPending}
          onUse={retry.mutate}
        />
      )}
      {retry.error && <ErrorMessage problem={retry.error} />}
      <Reasons lines={lines} />
    </Panel>
  );
}
