import type { Schema } from "../../api/client";
import { BoxGraph } from "../../widgets/box-graph";
import { Severity } from "../../widgets/severity";
import type { Finding } from "./map-findings";

const LEVELS = {
  gap: "page",
  conditional: "alert",
  "unnoticed-risk": "alert",
  "page-without-harm": "warn",
  paged: "ok",
  "no-gap": "none",
  "not-run": "none",
} as const;

/** The shape of a finding, with a text or else a label for screen readers. */
export function FindingMark({ finding, text }: { finding: Finding; text?: string }) {
  const word = text ?? finding.replaceAll("-", " ");
  return <Severity level={LEVELS[finding]} word={word} iconOnly={text === undefined} />;
}

/** The components of a coverage map, each marked with its findings. */
export function MapGraph(props: {
  map: Schema<"CoverageMap">;
  selected: string | undefined;
  select: (name: string) => void;
}) {
  const { components, edges, failures } = props.map;
  const worst = failures.find(({ findings }) => findings.includes("gap")) ?? failures[0];
  const boxes = components.map(({ name, kind, like, findings }) => {
    const hasRun = failures.some(({ component }) => component === name);
    const note = hasRun || like.length === 0 ? kind : `like ${like.join(", ")}`;
    return {
      name,
      note,
      label: `${name} (${note}): ${findings.map(({ text }) => text).join(", ")}`,
      finding: findings[0]?.finding,
      isDashed: !hasRun,
      marks: findings.map(({ finding, count, text }, i) => (
        <FindingMark
          key={finding}
          finding={finding}
          text={i === 0 ? text : `${count}${finding === "conditional" ? "?" : ""}`}
        />
      )),
    };
  });
  return (
    <BoxGraph
      boxes={boxes}
      edges={edges}
      first={worst?.component}
      selected={props.selected}
      select={props.select}
    />
  );
}
