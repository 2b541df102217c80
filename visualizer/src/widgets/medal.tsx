import type { Schema } from "../api/client";
import styles from "./medal.module.css";

interface Props {
  medal: Schema<"Medal">;
}

/** The name of a medal in running text or a table. */
export function Medal({ medal }: Props) {
  return (
    <span className={styles.name} data-medal={medal}>
      {medal}
    </span>
  );
}

/** The picture of a result. It needs a label beside it. */
export function MedalPicture({ medal }: Props) {
  return (
    <svg className={styles.picture} data-medal={medal} viewBox="0 0 64 80" aria-hidden>
      {medal === "fail" || medal === "none" ? (
        <>
          <circle className={styles.outline} cx="32" cy="40" r="26" />
          <path className={styles.outline} d={medal === "fail" ? CROSS : DASH} />
        </>
      ) : (
        <>
          <path className={styles.ribbonBack} d="M56 0H38L22 32h18z" />
          <path className={styles.ribbon} d="M8 0h18l16 32H24z" />
          <circle className={styles.disc} cx="32" cy="52" r="26" />
          <circle className={styles.rim} cx="32" cy="52" r="20" />
          <path className={styles.star} d={STAR} />
        </>
      )}
    </svg>
  );
}

const STAR = "m32 39 3.8 8.3 9 1-6.7 6.1 1.8 8.9-7.9-4.5-7.9 4.5 1.8-8.9-6.7-6.1 9-1z";
const CROSS = "m23 31 18 18m0-18L23 49";
const DASH = "M22 40h20";
