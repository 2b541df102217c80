import { Checkbox } from "@mantine/core";
import { type RefObject, useId } from "react";
import styles from "./library.module.css";
import { NumberField } from "./number-field";
import { seedError, speedError } from "./numbers";

/** The start options, with numbers as raw input. */
export interface Settings {
  readonly seed: string;
  readonly speed: string;
  readonly drill: boolean;
}

/** The options that apply to every scenario in the list. */
export function StartSettings(props: {
  settings: Settings;
  seedField: RefObject<HTMLInputElement | null>;
  speedField: RefObject<HTMLInputElement | null>;
  onChange: (settings: Settings) => void;
}) {
  const { settings, seedField, speedField, onChange } = props;
  const id = useId();
  return (
    <div role="group" aria-label="Start options" className={styles.settings}>
      <NumberField
        ref={seedField}
        label="Seed"
        purpose="the same seed reproduces a run"
        value={settings.seed}
        problem={seedError(settings.seed)}
        onChange={(seed) => {
          onChange({ ...settings, seed });
        }}
      />
      <NumberField
        ref={speedField}
        label="Speed"
        purpose={settings.drill ? "drills start paused" : "virtual seconds per second"}
        value={settings.speed}
        problem={settings.drill ? undefined : speedError(settings.speed)}
        disabled={settings.drill}
        onChange={(speed) => {
          onChange({ ...settings, speed });
        }}
      />
      <div className={styles.drill}>
        <Checkbox
          size="xs"
          label="Drill mode"
          checked={settings.drill}
          aria-describedby={id}
          onChange={(event) => {
            onChange({ ...settings, drill: event.currentTarget.checked });
          }}
        />
        <p id={id}>hides faults from trainees</p>
      </div>
    </div>
  );
}
