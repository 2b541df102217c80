import { type ReactNode, useEffect, useRef } from "react";
import { useKeys } from "../../state/keys";
import { useSandbox } from "../../state/sandbox";
import { shellOf } from "./shell";
import styles from "./terminal.module.css";

/**
 * Hosts the shell's terminal while this view is open. A folded terminal keeps its width and its
 * output, and opens when it gets the focus, as it does when a button runs a command.
 */
export function Terminal(props: {
  isOpen: boolean;
  setOpen: (isOpen: boolean) => void;
  tools?: ReactNode;
}) {
  const { isOpen, setOpen } = props;
  const { id, details } = useSandbox();
  const box = useAttachedShell();
  const focus = () => {
    shellOf(id, details).element.querySelector("textarea")?.focus({ preventScroll: true });
  };
  const open = () => {
    setOpen(true);
  };
  useKeys("General", [{ key: "`", label: "Type in the terminal", run: focus }]);
  return (
    <section className={styles.terminal} data-open={isOpen}>
      <header className={styles.head}>
        <h2>
          <button
            type="button"
            aria-expanded={isOpen}
            onClick={() => {
              setOpen(!isOpen);
              if (!isOpen) {
                focus();
              }
            }}
          >
            <svg viewBox="0 0 16 16" width={12} height={12} aria-hidden>
              <path d={isOpen ? "m3 6 5 5 5-5" : "m3 10 5-5 5 5"} />
            </svg>
            Terminal
            <span className={styles.hint}>
              {isOpen ? "Type help for commands." : "Click to type a command."}
            </span>
          </button>
        </h2>
        {props.tools}
      </header>
      <div className={styles.body} onFocus={open} onKeyDownCapture={open}>
        <div ref={box} className={styles.screen} />
      </div>
    </section>
  );
}

/** Returns the ref of the element that is to hold the shell. */
function useAttachedShell() {
  const { id, details } = useSandbox();
  const box = useRef<HTMLDivElement>(null);
  useEffect(() => {
    const container = box.current;
    if (!container) {
      return undefined;
    }
    const shell = shellOf(id, details);
    container.append(shell.element);
    const size = new ResizeObserver(shell.adapt);
    size.observe(container);
    const theme = new MutationObserver(shell.adapt);
    theme.observe(document.documentElement, { attributeFilter: ["data-mantine-color-scheme"] });
    const stopListening = shell.listen();
    return () => {
      stopListening();
      size.disconnect();
      theme.disconnect();
      shell.element.remove();
    };
  }, [id, details]);
  return box;
}
