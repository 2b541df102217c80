import type { ReactNode } from "react";
import { Link } from "wouter";
import styles from "./frame.module.css";
import iconUrl from "./icon.svg";
import { KeyHelpButton } from "./key-help";
import { ThemeButton } from "./theme-button";

/** What stands around every view. */
export function Frame(props: {
  /** Beside the name of the program. */
  navigation?: ReactNode;
  /** At the right end of the head. */
  instruments?: ReactNode;
  /** Above the view: the context that all views share. */
  strip?: ReactNode;
  children: ReactNode;
}) {
  return (
    <div className={styles.frame}>
      <a className={styles.skip} href="#view">
        Skip to content
      </a>
      <header className={styles.head}>
        <Link href="/" className={styles.home} aria-label="Skew home">
          <img src={iconUrl} alt="" width={20} height={20} />
          <b>Skew</b>
        </Link>
        {props.navigation}
        {props.instruments && <div className={styles.instruments}>{props.instruments}</div>}
        <div className={styles.tools}>
          <ThemeButton />
          <KeyHelpButton />
        </div>
      </header>
      {props.strip}
      <main id="view" tabIndex={-1} className={styles.view}>
        {props.children}
      </main>
    </div>
  );
}
