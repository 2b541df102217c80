import { Menu } from "@mantine/core";
import type { ReactElement, ReactNode } from "react";
import { useFaults } from "../../state/timeline";
import type { Preset } from "../fault-presets";
import { endActions } from "./actions";
import styles from "./cluster-picture.module.css";

interface Actions {
  title: string;
  /** The machines whose faults it offers to end. */
  machines: readonly string[];
  actions: readonly Preset[];
  run: (action: Preset) => void;
  /** Further items. */
  more?: ReactNode;
}

/** The commands for a node or a link, beside the element that stands for it. */
export function ActionMenu(
  props: Actions & { isOpen: boolean; setOpen: (isOpen: boolean) => void; children: ReactElement },
) {
  return (
    <Menu opened={props.isOpen} onChange={props.setOpen} position="right" shadow="md" withArrow>
      <Menu.Target>{props.children}</Menu.Target>
      <Menu.Dropdown className={styles.menu}>
        <Items {...props} />
      </Menu.Dropdown>
    </Menu>
  );
}

function Items({ title, machines, actions, run, more }: Actions) {
  const { data: faults = [] } = useFaults();
  return (
    <>
      <Menu.Label>{title}</Menu.Label>
      {[...endActions(faults, machines), ...actions].map(([name, command]) => (
        <Menu.Item
          key={command}
          title={command}
          onClick={() => {
            run([name, command]);
          }}
        >
          {name}
        </Menu.Item>
      ))}
      {more}
    </>
  );
}
