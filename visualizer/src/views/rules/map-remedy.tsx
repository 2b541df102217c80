import type { Schema } from "../../api/client";
import { findingOf, ruleText } from "./map-findings";

/** How to get a page for a failure: advice on an existing alert, or a suggested rule. */
export function Remedy(props: { failure: Schema<"MapFailure">; isMapPartial?: boolean }) {
  const { failure, isMapPartial = false } = props;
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
  const noRule = isMapPartial
    ? "A partial map suggests no rules."
    : "No suggested rule fires for it.";
  return findingOf(failure) === "gap" && <p className="dim">{noRule}</p>;
}
