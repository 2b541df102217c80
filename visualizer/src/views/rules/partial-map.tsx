import { Button } from "@mantine/core";
import { useMutation } from "@tanstack/react-query";
import { callApi, type Schema } from "../../api/client";
import type { Problem } from "../../api/problem";
import { plural } from "../../base/plural";
import { ErrorMessage } from "../../widgets/error-message";
import { Panel } from "../../widgets/panel";

/** Ends a running coverage map with a report of the faults that have run. */
export function StopAndReport({ tuning }: { tuning: string }) {
  const stop = useMutation<unknown, Problem>({
    mutationFn: () => callApi("/api/tunings/{tuning}/stop", { path: { tuning } }, "post"),
  });
  return (
    <>
      <Button
        size="xs"
        mt={6}
        variant="default"
        loading={stop.isPending}
        onClick={() => {
          stop.mutate();
        }}
      >
        {stop.isSuccess ? "Writing the partial report…" : "Stop and keep the partial report"}
      </Button>
      {stop.error && <ErrorMessage problem={stop.error} />}
    </>
  );
}

/** Says what a map lacks if it was stopped or reached its time budget. */
export function PartialMap({ map }: { map: Pick<Schema<"CoverageMap">, "partial" | "faults"> }) {
  const { partial = false, faults = [] } = map;
  const left = faults.filter(({ reason }) => reason === "not-run").length;
  return partial ? (
    <Panel title="This map is partial">
      <p>
        It was stopped or reached its time budget
        {left > 0 && `, with ${left} of ${plural(faults.length, "fault")} not run`}. It can lack
        gaps and false pages, so it meets no requirement and changes no rule file. Evaluate again to
        continue from the cached runs.
      </p>
    </Panel>
  ) : null;
}
