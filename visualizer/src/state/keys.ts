import { useEffect, useEffectEvent, useSyncExternalStore } from "react";

export interface KeyBinding {
  /** A `KeyboardEvent.key` value. */
  readonly key: string;
  readonly label: string;
  readonly run: () => void;
}

interface Group {
  readonly title: string;
  readonly bindings: readonly KeyBinding[];
}

let groups: readonly Group[] = [];
const listeners = new Set<() => void>();

function setGroups(next: readonly Group[]): void {
  groups = next;
  listeners.forEach((listener) => {
    listener();
  });
}

/**
 * Binds keys and lists them under `title` in the help. The latest binding of a key wins. Shortcuts
 * are ignored in text inputs.
 */
export function useKeys(title: string, bindings: readonly KeyBinding[]): void {
  const run = useEffectEvent((key: string) => {
    bindings.find((binding) => binding.key === key)?.run();
  });
  const names = bindings.map((binding) => `${binding.key}\t${binding.label}`).join("\n");
  useEffect(() => {
    if (names === "") {
      return undefined;
    }
    const group: Group = {
      title,
      bindings: names.split("\n").map((line) => {
        const [key = "", label = ""] = line.split("\t");
        return {
          key,
          label,
          run: () => {
            run(key);
          },
        };
      }),
    };
    setGroups([...groups, group]);
    return () => {
      setGroups(groups.filter((each) => each !== group));
    };
  }, [title, names]);
}

export function useKeyGroups(): readonly Group[] {
  return useSyncExternalStore(
    (listener) => {
      listeners.add(listener);
      return () => listeners.delete(listener);
    },
    () => groups,
  );
}

/** Whether the browser or the focused element handles the key. */
function isReserved(event: KeyboardEvent): boolean {
  const target = event.target instanceof HTMLElement ? event.target : null;
  return (
    event.ctrlKey ||
    event.metaKey ||
    event.altKey ||
    event.defaultPrevented ||
    target?.closest(
      "input:not([type=checkbox]), textarea, select, [contenteditable], [role=dialog]",
    ) != null ||
    (event.key === " " && target?.closest("button, a, summary, input") != null)
  );
}

/** Installs the global key listener. */
export function listenToKeys(): void {
  addEventListener("keydown", (event) => {
    if (isReserved(event)) {
      return;
    }
    const binding = groups
      .flatMap((group) => group.bindings)
      .findLast((each) => each.key === event.key);
    if (binding) {
      event.preventDefault();
      binding.run();
    }
  });
}
