import styles from "./rules.module.css";

/** A value with its confidence interval. */
export function Estimated(props: { estimate: readonly [string, string]; unit?: string }) {
  const [value, range] = props.estimate;
  return (
    <>
      {value}
      {range !== "" && (
        <span className={styles.range} title="95 % confidence interval">
          {" "}
          [{range}
          {props.unit}]
        </span>
      )}
    </>
  );
}
