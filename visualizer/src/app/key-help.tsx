import { Modal } from "@mantine/core";
import { useSyncExternalStore } from "react";
import { useKeyGroups, useKeys } from "../state/keys";
import styles from "./key-help.module.css";

let isOpen = false;
const listeners = new Set<() => void>();

function show(open: boolean): void {
  isOpen = open;
  listeners.forEach((listener) => {
    listener();
  });
}

function subscribe(listener: () => void) {
  listeners.add(listener);
  return () => listeners.delete(listener);
}

const NAMES: Readonly<Record<string, string>> = {
  " ": "Space",
  ArrowLeft: "←",
  ArrowRight: "→",
  ArrowUp: "↑",
  ArrowDown: "↓",
  Escape: "Esc",
};

/** Lists the active keyboard shortcuts. */
export function KeyHelp() {
  const opened = useSyncExternalStore(subscribe, () => isOpen);
  const groups = useKeyGroups();
  useKeys("General", [
    {
      key: "?",
      label: "Show keyboard shortcuts",
      run: showKeyHelp,
    },
  ]);
  const titles = [...new Set(groups.map((group) => group.title))];
  return (
    <Modal
      opened={opened}
      onClose={() => {
        show(false);
      }}
      title="Keyboard shortcuts"
      size="md"
    >
      {titles.map((title) => (
        <section key={title} className={styles.group}>
          <h2>{title}</h2>
          <dl>
            {groups
              .filter((group) => group.title === title)
              .flatMap((group) => group.bindings)
              .map((binding) => (
                <div key={binding.key} className={styles.line}>
                  <dt>
                    <kbd>{NAMES[binding.key] ?? binding.key}</kbd>
                  </dt>
                  <dd>{binding.label}</dd>
                </div>
              ))}
          </dl>
        </section>
      ))}
    </Modal>
  );
}

export function showKeyHelp(): void {
  show(true);
}
