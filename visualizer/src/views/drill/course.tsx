import { Button } from "@mantine/core";
import { useState } from "react";
import type { Schema } from "../../api/client";
import { useSandbox } from "../../state/sandbox";
import { Confirmation } from "../../widgets/confirmation";
import { Paragraphs } from "../../widgets/paragraphs";
import styles from "./drill.module.css";

type Drill = Schema<"CourseDrill">;

/** The briefing of a drill. A solo trainee can also skip ahead or finish. */
export function Briefing(props: { drill: Drill; isOver: boolean; run: (line: string) => void }) {
  const { isHosted } = useSandbox();
  const [isFinishing, setFinishing] = useState(false);
  return (
    <section className={styles.prose}>
      <h2>{props.drill.title}</h2>
      <Paragraphs text={props.drill.briefing} />
      <p className="dim">
        Restore service and submit a diagnosis. The drill ends one minute after full recovery if
        your diagnosis has the exact cause and place, and otherwise up to ten minutes after it.
        Unresolved, it ends after about 30 minutes.
      </p>
      {!props.isOver && isHosted && (
        <p>
          The trainer runs the clock. Agree on roles in the Team tab, and share what you find in the
          incident channel.
        </p>
      )}
      {!props.isOver && !isHosted && (
        <div className={styles.tools}>
          <Button
            size="xs"
            variant="default"
            title="Runs wait: skips to the next page, the next reply or the end"
            onClick={() => {
              props.run("wait");
            }}
          >
            Skip ahead
          </Button>
          <Button
            size="xs"
            variant="default"
            title="Runs finish: stops responding and shows your score"
            onClick={() => {
              setFinishing(true);
            }}
          >
            Finish…
          </Button>
        </div>
      )}
      {isFinishing && (
        <Confirmation
          title="Finish the drill?"
          action="Finish"
          onConfirm={() => {
            props.run("finish");
          }}
          onClose={() => {
            setFinishing(false);
          }}
        >
          The rest of the drill runs without you, and then you get your score.
        </Confirmation>
      )}
    </section>
  );
}
