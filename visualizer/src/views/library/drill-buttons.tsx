import { Button } from "@mantine/core";
import type { Schema } from "../../api/client";
import { useDrillScenario, useStart } from "../../state/start";
import { ErrorMessage } from "../../widgets/error-message";
import { baseName } from "./kinds";
import styles from "./library.module.css";
import { SEED, StartButton } from "./start-button";

/** The ways to play a practice drill or an incident. Other scenarios have none. */
export function DrillButtons({ scenario }: { scenario: Schema<"Scenario"> }) {
  const { name, kind, problem } = scenario;
  return (
    <div className={styles.drillButtons}>
      {!problem && kind === "incidents" && <HostIncident incident={baseName(scenario)} />}
      {!problem && kind === "drills" && (
        <>
          <StartButton
            start={{ scenario: name, drill: true, solo: true, selfPaced: true }}
            about={name}
          >
            Practice solo
          </StartButton>
          <StartButton start={{ scenario: name, drill: true }} about={name}>
            Host a drill
          </StartButton>
        </>
      )}
    </div>
  );
}

/** Hosts the drill of a built-in incident, in which the response is left to the team. */
function HostIncident({ incident }: { incident: string }) {
  const start = useStart();
  const drill = useDrillScenario(incident);
  const host = () => {
    drill.mutate(undefined, {
      onSuccess: ({ scenario }) => {
        start.mutate({ scenario, seed: SEED, drill: true });
      },
    });
  };
  const problem = drill.error ?? start.error;
  return (
    <>
      <Button
        size="compact-xs"
        variant="default"
        aria-label={`Host a drill: ${incident}`}
        loading={drill.isPending || start.isPending}
        onClick={host}
      >
        Host a drill
      </Button>
      {problem && <ErrorMessage problem={problem} />}
    </>
  );
}
