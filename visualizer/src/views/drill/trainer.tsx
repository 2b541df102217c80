import { Button, TextInput } from "@mantine/core";
import { useCopy } from "../../state/copy";
import { useClockOrder } from "../../state/orders";
import { useClock, useSandbox } from "../../state/sandbox";
import { invitation, tokenFor } from "../../state/tokens";
import { Breaking } from "../../widgets/breaking";
import styles from "./drill.module.css";
import { Medals } from "./medals";
import { Truth } from "./truth";

/** What is hidden from those on call, how they do, and what else can go wrong. */
export function Trainer() {
  const { state } = useClock();
  return (
    <div className={styles.trainer}>
      {state !== "over" && <Invitation />}
      <Truth />
      <Medals />
      {state !== "over" && (
        <section>
          <h2>Inject another fault</h2>
          <Breaking />
        </section>
      )}
    </div>
  );
}

function Invitation() {
  const { id } = useSandbox();
  const clock = useClock();
  const order = useClockOrder();
  const token = tokenFor(`invitation ${id}`);
  const link = token === undefined ? undefined : invitation(id, token);
  const [isCopied, copy] = useCopy(link ?? "");
  return (
    <section>
      {link && (
        <>
          <p>
            Send this link to the trainees. It hides the injected faults.{" "}
            <a href={link} target="_blank" rel="noreferrer">
              Open as trainee
            </a>
          </p>
          <TextInput
            size="xs"
            readOnly
            aria-label="Trainee link"
            value={link}
            rightSectionWidth={64}
            rightSection={
              <Button size="compact-xs" onClick={copy}>
                {isCopied ? "Copied" : "Copy"}
              </Button>
            }
          />
        </>
      )}
      {clock.state === "paused" && (
        <Button
          size="xs"
          onClick={() => {
            order({ action: "resume" });
          }}
        >
          {clock.virtualSeconds === 0 ? "Start drill" : "Resume"}
        </Button>
      )}
    </section>
  );
}
