import { Popover, UnstyledButton } from "@mantine/core";
import type { ReactNode } from "react";
import styles from "./info-popover.module.css";

/** An info button with an explanation. */
export function InfoPopover(props: { about: string; children: ReactNode }) {
  return (
    <Popover position="bottom-end" withArrow shadow="md" width={320}>
      <Popover.Target>
        <UnstyledButton className={styles.trigger} aria-label={`More info: ${props.about}`}>
          info
        </UnstyledButton>
      </Popover.Target>
      <Popover.Dropdown className={styles.body}>{props.children}</Popover.Dropdown>
    </Popover>
  );
}
