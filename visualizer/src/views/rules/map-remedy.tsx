import type { Schema } from "../../api/client";
import { findingOf, ruleText } from "./map-findings";

/** How to get a page for a failure: advice on an existing alert, or a suggested rule. */
export function Remedy({ failure }: { failure: Schema<"MapFailure"> }) {
  const { advice, catcher } = failure;
  if (advice) {
    return <p>{advice}</p>;
  }
  if (catcher) {
    return (
      <details>
        <summary>
          Catch it with {catcher.alert}
          {catcher.missingMetric && `, if you export ${catcher.missingMetric}`}
        </summary>
        <pre>{ruleText(catcher)}</pre>
      </details>
    );
  }
  return findingOf(failure) === "gap" && <p className="dim">No suggested rule fires for it.</p>;
}
