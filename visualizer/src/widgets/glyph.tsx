import type { Mark, MarkKind } from "../state/marks";
import styles from "./glyph.module.css";

export const GLYPH_SIZE = 10;

/** Each kind has its own shape, for color-blind users. */
const SHAPES: Readonly<Record<MarkKind, { path: string; label: string }>> = {
  fault: { path: "M5 0 6.6 3.4 10 5 6.6 6.6 5 10 3.4 6.6 0 5 3.4 3.4z", label: "fault" },
  alert: { path: "M5 0 10 5 5 10 0 5z", label: "alert" },
  election: { path: "M1 0h1.4v10H1zM2.4 .5h7.4L7.6 3.2l2.2 2.8H2.4z", label: "election" },
  act: { path: "M5 .5a4.5 4.5 0 1 0 .01 0zM3 5l1.5 1.7L7.2 3.4", label: "operator action" },
  claim: { path: "M0 1h10v6H5.5L2.5 9.8V7H0z", label: "diagnosis" },
};

/** More severe alerts have more corners, as elsewhere in the UI. */
const ALERTS: Readonly<Partial<Record<string, string>>> = {
  warn: "M5 0 10 9.5H0z",
  page: "M.7 .7h8.6v8.6H.7z",
};

/** The SVG shape of a mark. */
export function Glyph(props: { kind: MarkKind; severity?: Mark["severity"] }) {
  const { kind, severity } = props;
  return (
    <path
      d={ALERTS[severity ?? ""] ?? SHAPES[kind].path}
      className={`${styles[kind] ?? ""} ${styles[severity ?? ""] ?? ""}`}
    />
  );
}

export function GlyphIcon(props: { kind: MarkKind; severity?: Mark["severity"] }) {
  return (
    <svg
      className={styles.icon}
      viewBox={`0 0 ${GLYPH_SIZE} ${GLYPH_SIZE}`}
      width={GLYPH_SIZE}
      height={GLYPH_SIZE}
      role="img"
      aria-label={SHAPES[props.kind].label}
    >
      <Glyph {...props} />
    </svg>
  );
}
