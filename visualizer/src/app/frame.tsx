import type { ReactNode } from "react";
import { Link } from "wouter";
import { AccountMenu } from "./account-menu";
import styles from "./frame.module.css";
import { HelpMenu } from "./help-menu";
import iconUrl from "./icon.svg";

/** The layout around every view. */
export function Frame(props: {
  /** Shown next to the logo. */
  navigation?: ReactNode;
  /** Shown at the right end of the header. */
  controls?: ReactNode;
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
        {props.controls && <div className={styles.controls}>{props.controls}</div>}
        <div className={styles.tools}>
          <AccountMenu isCompact={props.controls !== undefined} />
          <HelpMenu />
        </div>
      </header>
      {props.strip}
      <main id="view" tabIndex={-1} className={styles.view}>
        {props.children}
      </main>
    </div>
  );
}
