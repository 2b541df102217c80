import { useState } from "react";
import { plural } from "../../base/plural";
import { BoxGraph } from "../../widgets/box-graph";
import { Panel } from "../../widgets/panel";
import { Calls } from "./calls";
import type { Draft, Part } from "./corrections";

/** The drafted services and their calls, with the controls that correct them. */
export function DraftGraph(props: {
  draft: Draft;
  corrections: readonly string[];
  correct: (line: string) => void;
}) {
  const { parts, edges } = props.draft;
  const [selected, setSelected] = useState<string>();
  if (parts.length === 0) {
    return (
      <Panel title="Services">
        The files have no workloads, so the system is a built-in one that fits your rules. Add the
        files that deploy your services.
      </Panel>
    );
  }
  return (
    <>
      <Panel
        flush
        title="Services"
        side={
          <span className="dim">Dashed calls are optional. Select a service to change it.</span>
        }
      >
        <BoxGraph
          boxes={parts.map(boxOf)}
          edges={edges.map(({ ownFrom, ownTo, optional }) => ({
            from: ownFrom,
            to: ownTo,
            optional,
          }))}
          first={parts[0]?.ownName}
          selected={selected}
          select={(name) => {
            setSelected(name === selected ? undefined : name);
          }}
        />
      </Panel>
      <Calls {...props} part={parts.find(({ ownName }) => ownName === selected)} />
    </>
  );
}

function boxOf({ ownName, role, product, instances, reached, job }: Part) {
  const kind = product || (job ? "job" : role);
  const size = role === "external" ? "" : plural(instances, "instance");
  return {
    name: ownName,
    note: kind,
    label: `${ownName} (${kind})${reached ? "" : ": not reached"}`,
    marks: reached ? size : <b>? not reached</b>,
    finding: reached ? undefined : "unreached",
    isDashed: role === "external" || role === "stand-in",
  };
}
