import { useMutation } from "@tanstack/react-query";
import { ask, type Schema } from "../../api/client";
import type { Problem } from "../../api/problem";
import { tokenFor } from "../../state/tokens";
import { Panel } from "../../widgets/panel";
import { Trouble } from "../../widgets/trouble";
import { ProposedProfile } from "./proposed-profile";
import { Reasons } from "./reasons";

/** The rules that a tuning could not exercise, and why. */
export function Untested(props: {
  report: Schema<"TuningReport">;
  order: Schema<"TuningOrder">;
  onBegun: (id: string) => void;
}) {
  const { untested = [], proposedProfile } = props.report;
  const again = useMutation<{ id: string }, Problem, string>({
    mutationFn: (profile) =>
      ask("/api/tunings", { body: { ...props.order, profile }, token: tokenFor("server") }, "post"),
    onSuccess: ({ id }) => {
      props.onBegun(id);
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
          loading={again.isPending}
          onUse={again.mutate}
        />
      )}
      {again.error && <Trouble problem={again.error} />}
      <Reasons lines={lines} />
    </Panel>
  );
}
