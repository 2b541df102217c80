import { absoluteUrl } from "../../base/base-path";
import styles from "./rules.module.css";

/** A link to the page that explains a lint check or a verdict. Older reports name none. */
export function Explanation(props: { name: string; page: string | undefined }) {
  return props.page === undefined ? null : (
    <a href={absoluteUrl(`/${props.page}`)} target="_blank" rel="noreferrer">
      About {props.name}
    </a>
  );
}

interface Line {
  name: string;
  texts: readonly string[];
  page?: string | undefined;
}

/** Rules, each with its explanations. */
export function Reasons(props: { lines: readonly Line[] }) {
  return (
    <ul className={styles.silent}>
      {props.lines.map(({ name, texts, page }, i) => (
        <li key={i}>
          <b>{name}</b>
          <div>
            {texts.map((text, j) => (
              <p key={j}>{text}</p>
            ))}
            <Explanation name={name} page={page} />
          </div>
        </li>
      ))}
    </ul>
  );
}
