import { ActionIcon, Tooltip } from "@mantine/core";
import type { ReactNode } from "react";
import { Link } from "wouter";
import { absoluteUrl } from "../base/base-path";
import { AccountMenu } from "./account-menu";
import styles from "./frame.module.css";
import iconUrl from "./icon.svg";
import { KeyHelpButton } from "./key-help";
import { ThemeButton } from "./theme-button";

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
          {props.controls === undefined && <ManualLink />}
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

/** The header has no room for it in a sandbox or on a phone. */
function ManualLink() {
  return (
    <Tooltip label="Manual">
      <ActionIcon
        component="a"
        visibleFrom="sm"
        href={absoluteUrl("/manual/")}
        target="_blank"
        variant="subtle"
        color="gray"
        aria-label="Manual"
      >
        <svg aria-hidden width={16} height={16} fill="none" stroke="currentColor">
          <path d="M8 3.5c-2-1-4-1-6.5-1v10c2.5 0 4.5 0 6.5 1 2-1 4-1 6.5-1v-10c-2.5 0-4.5 0-6.5 1v10" />
        </svg>
      </ActionIcon>
    </Tooltip>
  );
}
