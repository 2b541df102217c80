import { useCallback, useState } from "react";
import { usePost } from "../../state/mutations";
import { useClock, useSandbox } from "../../state/sandbox";
import { useSelectedTime } from "../../state/selected-time";
import { CommandResult } from "../command-result";
import type { Preset } from "../fault-presets";
import { type Focus, ScenePicture } from "./scene-picture";
import type { Scene } from "./scene";

/** The picture of the current sandbox. Outside drills, it injects faults. */
export function ClusterPicture(props: Focus & { scene: Scene }) {
  const { isTrainer, isDrill, isOver } = useSandbox();
  const { state } = useClock();
  const [selectedTime] = useSelectedTime();
  const { mutate, data, error } = usePost("/api/sandboxes/{id}/commands");
  const [chosen, setChosen] = useState("");
  const run = useCallback(
    ([name, line]: Preset) => {
      setChosen(name);
      mutate({ command: line });
    },
    [mutate],
  );
  const canAct = isTrainer && !isDrill && !isOver && selectedTime === undefined;
  return (
    <ScenePicture
      {...props}
      isMoving={state === "running" || state === "rushing"}
      run={canAct ? run : undefined}
      notice={
        error ? (
          <p role="alert">{error.message}</p>
        ) : (
          data && <CommandResult title={chosen} done={data} />
        )
      }
    />
  );
}
