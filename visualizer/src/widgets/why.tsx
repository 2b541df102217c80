import { Popover, UnstyledButton } from "@mantine/core";
import type { ReactNode } from "react";
import styles from "./why.module.css";

/** Explains something to whoever asks. */
export function Why(props: { about: string; children: ReactNode }) {
  return (
    <Popover position="bottom-end" withArrow shadow="md" width={320}>
      <Popover.Target>
        <UnstyledButton className={styles.ask} aria-label={`More info: ${props.about}`}>
          info
        </UnstyledButton>
      </Popover.Target>
      <Popover.Dropdown className={styles.answer}>{props.children}</Popover.Dropdown>
    </Popover>
  );
}
