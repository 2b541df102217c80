import styles from "./cluster-picture.module.css";
import { captionsOf, isCutOff } from "./division";
import type { Drawing } from "./drawing";
import { LineText } from "./figure-text";
import { styleOf } from "./geometry";
import { type Remark, remarksOf } from "./labels";
import type { Frame } from "./layout";

const MAX_NAMED = 3;

/** The name of a system above its ring, and below it what its servers can still do. */
export function FrameText(props: { frame: Frame; drawing: Drawing; isReport: boolean }) {
  const { frame } = props;
  const { division, facts } = props.drawing;
  const { system } = frame;
  const cutOff = system.servers.map(({ name }) => name).filter((name) => isCutOff(division, name));
  const hasLabels = frame.seats.some(({ label }) => label);
  const isShared = frame.seats.length < system.servers.length;
  const remarks: Remark[] = [
    ...(isShared && cutOff.length > 0
      ? [{ line: { kind: "failure", text: "cut off" }, names: cutOff } as const]
      : []),
    ...(hasLabels ? [] : remarksOf(system, facts)),
  ];
  return (
    <div className={styles.frame} style={styleOf(frame)} data-system={system.name}>
      <p className={styles.title}>
        <b>{system.name}</b>{" "}
        {cutOff.length > 0 && <strong>{props.isReport ? "No contact" : "Partition"}</strong>}
      </p>
      <p
        className={styles.foot}
        style={{ maxHeight: frame.footHeight }}
        // Many remarks scroll, also by keyboard.
        tabIndex={remarks.length > 0 || cutOff.length > 0 ? 0 : undefined}
      >
        {captionsOf(system, division).map(({ text, kind }, i) => (
          <span key={i} className={styles.caption} data-kind={kind}>
            {text}
          </span>
        ))}
        {remarks.map(({ line, names }) => (
          <span key={line.text}>
            <b>{namesText(names)}</b> <LineText line={line} />
          </span>
        ))}
      </p>
    </div>
  );
}

function namesText(names: readonly string[]): string {
  const more = names.length - MAX_NAMED;
  return `${names.slice(0, MAX_NAMED).join(", ")}${more > 0 ? ` and ${more} more` : ""}`;
}
