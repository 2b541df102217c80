import styles from "./remark.module.css";

/** What the server thinks of a query: where it is about is left to the editor. */
export function Remark(props: { text: string }) {
  const [reason = "", better] = props.text.replace(/ \(\d+:\d+\)$/, "").split("; better: ");
  return (
    <p className={styles.remark}>
      <span aria-hidden>▲</span>
      <span>
        {reason}
        {better !== undefined && (
          <>
            . Suggested: <code>{better}</code>
          </>
        )}
      </span>
    </p>
  );
}
