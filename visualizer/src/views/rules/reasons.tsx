import styles from "./rules.module.css";

/** Rules, each with its explanations. */
export function Reasons(props: { lines: readonly { name: string; texts: readonly string[] }[] }) {
  return (
    <ul className={styles.silent}>
      {props.lines.map(({ name, texts }, i) => (
        <li key={i}>
          <b>{name}</b>
          <div>
            {texts.map((text, j) => (
              <p key={j}>{text}</p>
            ))}
          </div>
        </li>
      ))}
    </ul>
  );
}
