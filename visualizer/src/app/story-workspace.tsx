import { type ReactNode, useMemo } from "react";
import { timeOf, useSteps } from "../state/story";
import DrillView from "../views/drill/drill-view";
import { type Marker, StepMarkers } from "../widgets/chart-markers";
import { ErrorMessage } from "../widgets/error-message";
import { StoryNarration } from "./story-narration";
import { StorySteps } from "./story-steps";
import styles from "./story.module.css";

/**
 * The workspace of a scenario that is written as steps. They are narrated above it, listed as its
 * task, and marked on its charts.
 *
 * @param props.view takes the place of the picture and the charts
 */
export default function StoryWorkspace({ view }: { view: ReactNode }) {
  const { title, steps, error, refetch } = useSteps();
  const markers = useMemo(
    () =>
      (steps ?? []).flatMap((step, i): Marker[] => {
        const at = timeOf(step);
        return at === null ? [] : [{ at, label: `${i + 1}. ${step.text}`, step: i + 1 }];
      }),
    [steps],
  );
  const isForWatching = !steps?.some(({ role }) => role === "response");
  const content = (
    <aside aria-label="Steps">
      {error && <ErrorMessage problem={error} retry={refetch} />}
      <StorySteps steps={steps ?? []} />
    </aside>
  );
  return (
    <StepMarkers value={markers}>
      <div className={styles.story} data-brief={view ? true : undefined}>
        <StoryNarration title={title} steps={steps ?? []} />
        <DrillView guide={{ title: "Steps", content, view, isForWatching }} />
      </div>
    </StepMarkers>
  );
}
