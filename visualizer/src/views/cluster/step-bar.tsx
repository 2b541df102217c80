import { Button, Loader, NativeSelect, TextInput } from "@mantine/core";
import styles from "./cluster.module.css";
import type { StepFilter, Stepping } from "./stepping";

const FOLLOW = [
  { value: "auto", label: "Elections, else writes" },
  { value: "leadership", label: "Elections and failovers" },
  { value: "writes", label: "Writes" },
  { value: "all", label: "All messages" },
];

/** The buttons that step through messages, and the sentence on the current one. */
export function StepBar(props: {
  stepping: Stepping;
  roles: string[];
  hasKeys: boolean;
  filter: StepFilter;
  setFilter: (filter: StepFilter) => void;
}) {
  const { stepping, filter } = props;
  const { step, notice, isBusy } = stepping;
  const field = (name: keyof StepFilter) => ({
    size: "xs",
    className: styles.field ?? "",
    value: filter[name],
    onChange: (event: { currentTarget: { value: string } }) => {
      props.setFilter({ ...filter, [name]: event.currentTarget.value });
    },
  });
  return (
    <div className={styles.stepBar}>
      <div className={styles.controls}>
        <Button
          size="compact-xs"
          variant="default"
          aria-disabled={isBusy}
          onClick={() => {
            stepping.move(-1);
          }}
        >
          Previous message
        </Button>
        <Button
          size="compact-xs"
          aria-disabled={isBusy}
          onClick={() => {
            stepping.move(1);
          }}
        >
          Next message
        </Button>
        {props.roles.length > 1 && (
          <NativeSelect aria-label="System" data={props.roles} {...field("role")} />
        )}
        <NativeSelect aria-label="Messages to follow" data={FOLLOW} {...field("follow")} />
        {props.hasKeys && (
          <TextInput aria-label="Key" placeholder="Any key" w={88} {...field("key")} />
        )}
        {step && (
          <Button size="compact-xs" variant="default" onClick={stepping.leave}>
            Stop stepping
          </Button>
        )}
        {!step && <span className="dim">Stepping pauses the sandbox.</span>}
        {isBusy && <Loader size={14} aria-hidden />}
      </div>
      <p role="status" aria-label="What happened" aria-busy={isBusy} className={styles.sentence}>
        {notice !== undefined && <b>{notice} </b>}
        {step?.sentence}
      </p>
    </div>
  );
}
