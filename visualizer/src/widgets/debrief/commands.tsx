import type { Schema } from "../../api/client";
import { stopwatch } from "../../base/time";
import styles from "./debrief.module.css";
import { Part } from "./part";

type Lines = readonly Schema<"TypedLine">[];

/** The commands of the responders, beside those of the reference responder. */
export function Commands(props: {
  path: Lines;
  reference: Lines | undefined;
  referenceNote: string | undefined;
  pathTitle: string;
}) {
  const { path, reference, referenceNote } = props;
  return (
    <div className={styles.paths}>
      <CommandList title={props.pathTitle} lines={path} />
      {reference && reference.length > 0 && (
        <CommandList title="Reference responder" lines={reference} />
      )}
      {!reference && referenceNote !== undefined && (
        <Part title="Reference responder">
          <p className="dim">{referenceNote}</p>
        </Part>
      )}
    </div>
  );
}

function CommandList(props: { title: string; lines: Lines }) {
  return (
    <Part title={props.title}>
      {props.lines.length === 0 && <p className="dim">None.</p>}
      <ol className={styles.lines} aria-label={props.title}>
        {props.lines.map(({ at, line }, i) => (
          <li key={i}>
            <time className="dim">{stopwatch(at, 0)}</time>
            <code>{line}</code>
          </li>
        ))}
      </ol>
    </Part>
  );
}
