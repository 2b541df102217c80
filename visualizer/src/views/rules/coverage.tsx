import { useDebouncedValue } from "@mantine/hooks";
import { useQuery } from "@tanstack/react-query";
import { type ApiResponse, callApi } from "../../api/client";
import type { Problem } from "../../api/problem";
import { plural } from "../../base/plural";
import { type MonitoringFields, requestFields } from "../../state/monitoring";
import { MonitoringNotes } from "../../widgets/monitoring-notes";
import { Panel } from "../../widgets/panel";
import type { Draft } from "./draft";
import { ProposedProfile } from "./proposed-profile";
import { Reasons } from "./reasons";
import styles from "./rules.module.css";

const TYPING_PAUSE_MILLIS = 600;

type Check = ApiResponse<"/api/rules/check", "post">;

/** Which of the rules in the editor can be tested, before any run. */
export function Coverage(props: { draft: Draft; change: (change: Partial<Draft>) => void }) {
  const [request] = useDebouncedValue(
    JSON.stringify(requestFields(props.draft)),
    TYPING_PAUSE_MILLIS,
  );
  const body = JSON.parse(request) as MonitoringFields;
  const adopts = props.draft.scenario === "";
  const { data, error } = useQuery<Check, Problem>({
    queryKey: ["rule check", body, adopts],
    queryFn: ({ signal }) =>
      callApi("/api/rules/check", { body, query: { adopt: String(adopts) }, signal }, "post"),
    enabled: body.rules !== undefined,
    staleTime: Infinity,
    gcTime: 0,
  });
  return body.rules === undefined ? null : (
    <Panel title="Rule check" flush>
      {data ? (
        <Checked
          check={data}
          adopts={adopts}
          onProfile={(profile) => {
            props.change({ profile });
          }}
        />
      ) : error ? (
        <Reasons lines={[{ name: error.message, texts: error.problems }]} />
      ) : (
        <p className={styles.none}>Checking the rules…</p>
      )}
    </Panel>
  );
}

function Checked(props: { check: Check; adopts: boolean; onProfile: (profile: string) => void }) {
  const { alerts, skipped, findings, undelivered = [], proposedProfile: proposal } = props.check;
  const testable = alerts.filter((each) => each.testable).length;
  const names = [...new Set(alerts.flatMap((each) => each.names ?? []))];
  const assumed = new Map(
    alerts.flatMap((each) => each.assumed ?? []).map((each) => [each.metric, each]),
  );
  const line = (name: string, text: string) => ({ name, texts: [text] });
  const title = ({ alert, severity }: { alert: string; severity: string }) =>
    severity === "" ? alert : `${alert} (${severity})`;
  return (
    <>
      <p role="status" className={styles.none}>
        {testable} of {plural(alerts.length, "alert")} can be tested.
      </p>
      {proposal && !props.adopts && (
        <ProposedProfile
          proposal={{ name: proposal.builtIn, text: proposal.yaml, testable: proposal.testable }}
          action="Use this profile"
          onUse={props.onProfile}
        />
      )}
      <Reasons
        lines={[
          ...undelivered.map((each) => line(title(each), `not delivered: ${each.reason}`)),
          ...findings.map(({ check, problem, better, page }) => ({
            name: check,
            page,
            texts: [problem, `Suggested: ${better}`],
          })),
          ...[...assumed.values()].map(({ metric, reason, yaml }) => ({
            name: metric,
            texts: [
              `assumed: ${reason}`,
              ...(yaml === "" ? [] : [`To confirm it, add to the profile's metrics: ${yaml}`]),
            ],
          })),
          ...(names.length === 0 ? [] : [line("Names from the rules", names.join(", "))]),
          ...skipped.map(({ rule, reason }) => line(rule, `skipped: ${reason}`)),
          ...alerts
            .filter(({ reason }) => reason !== "")
            .map((each) =>
              line(
                title(each),
                `${each.testable ? "partly tested" : "not tested"}: ${each.reason}`,
              ),
            ),
        ]}
      />
      <MonitoringNotes of={props.check} />
    </>
  );
}
