import type { Schema } from "../../api/client";
import { findingOf, ruleText } from "./map-findings";

/** How to get a page for a failure under every alternative: advice on an existing alert, or rules. */
export function Remedy(props: { failure: Schema<"MapFailure">; isMapPartial?: boolean }) {
  const { failure, isMapPartial = false } = props;
  const { advice, alternatives = [] } = failure;
  const catchers = new Map(
    [failure, ...alternatives].flatMap(({ catcher }) =>
      catcher ? [[catcher.alert, catcher] as const] : [],
    ),
  );
  if (!advice && catchers.size === 0) {
    const noRule = isMapPartial
      ? "A partial map suggests no rules."
      : "No suggested rule detects it without false alarms.";
    const alwaysPages = [failure, ...alternatives].every(({ response }) => response === "pages");
    const needsRule = !alwaysPages && ["gap", "conditional"].includes(findingOf(failure));
    return needsRule && <p className="dim">{noRule}</p>;
  }
  return (
    <>
      {advice && <p>{advice}</p>}
      {[...catchers.values()].map((catcher, i) => (
        <details key={catcher.alert}>
          <summary>
            {i === 0 && !advice ? "Catch it" : "Under other settings, catch it"} with{" "}
            {catcher.alert}
            {catcher.missingMetric && `, if you export ${catcher.missingMetric}`}
          </summary>
          <pre>{ruleText(catcher)}</pre>
        </details>
      ))}
    </>
  );
}
