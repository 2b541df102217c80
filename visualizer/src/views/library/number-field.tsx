import { TextInput } from "@mantine/core";
import { type Ref, useId } from "react";
import styles from "./library.module.css";

/** A number input with help text or a validation error. */
export function NumberField(props: {
  label: string;
  purpose?: string;
  value: string;
  problem: string | undefined;
  disabled?: boolean;
  ref?: Ref<HTMLInputElement>;
  onChange: (value: string) => void;
}) {
  const { label, purpose, value, problem, disabled = false, ref, onChange } = props;
  const id = useId();
  return (
    <div className={styles.field}>
      <label htmlFor={id}>{label}</label>
      <TextInput
        id={id}
        ref={ref}
        size="xs"
        inputMode="decimal"
        autoComplete="off"
        value={value}
        disabled={disabled}
        error={problem !== undefined}
        aria-describedby={`${id}-purpose`}
        onChange={(event) => {
          onChange(event.currentTarget.value);
        }}
      />
      <p id={`${id}-purpose`} aria-live="polite" className={problem ? styles.wrong : undefined}>
        {problem ?? purpose}
      </p>
    </div>
  );
}
