import styles from "./query-warning.module.css";

/** A warning about a query, without its position. */
export function QueryWarning(props: { text: string }) {
  const [reason = "", suggestion] = props.text.replace(/ \(\d+:\d+\)$/, "").split("; better: ");
  return (
    <p className={styles.remark}>
      <span aria-hidden>▲</span>
      <span>
        {reason}
        {suggestion !== undefined && (
          <>
            . Suggested: <code>{suggestion}</code>
          </>
        )}
      </span>
    </p>
  );
}
