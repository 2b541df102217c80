import { Button } from "@mantine/core";
import type { Schema } from "../../api/client";
import { plural } from "../../base/plural";
import styles from "./rules.module.css";

/** Offers the profile under which more rules can be tested. */
export function ProposedProfile(props: {
  proposal: Schema<"ProposedProfile">;
  action: string;
  loading?: boolean;
  onUse: (profile: string) => void;
}) {
  const { name, text, testable } = props.proposal;
  return (
    <div className={styles.proposal}>
      <p>
        With {name === null ? "this profile" : `the ${name} profile`}, {plural(testable, "alert")}{" "}
        can be tested.
      </p>
      <Button
        size="compact-xs"
        loading={props.loading ?? false}
        onClick={() => {
          props.onUse(name ?? text ?? "");
        }}
      >
        {props.action}
      </Button>
      {name === null && (
        <pre className={styles.advice} tabIndex={0} aria-label="Proposed profile">
          {text}
        </pre>
      )}
    </div>
  );
}
