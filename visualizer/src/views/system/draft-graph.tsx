import { NativeSelect } from "@mantine/core";
import { useState } from "react";
import { plural } from "../../base/plural";
import { BoxGraph } from "../../widgets/box-graph";
import { Panel } from "../../widgets/panel";
import { type Draft, usageOf, valueOf } from "./corrections";
import styles from "./system.module.css";

const SHARES = ["50%", "20%", "5%"];

/** What a call can be, by the role of the caller. The other roles make no calls. */
const USAGES: Readonly<Record<string, readonly string[]>> = {
  application: ["required", "optional", ...SHARES, "none"],
  ingress: [...SHARES, "none"],
  queue: ["required", "none"],
};

/** The drafted services and their calls, with the controls that correct them. */
export function DraftGraph(props: {
  draft: Draft;
  corrections: readonly string[];
  correct: (line: string) => void;
}) {
  const { parts, edges, kinds } = props.draft;
  const [selected, setSelected] = useState<string>();
  const part = parts.find(({ name }) => name === selected);
  const choice = (label: string, subject: string, drafted: string, values: readonly string[]) => {
    const value = valueOf(props.corrections, subject) ?? drafted;
    return (
      <NativeSelect
        size="xs"
        aria-label={label}
        data={[...new Set([...values, value])]}
        value={value}
        onChange={(event) => {
          props.correct(`${subject}=${event.currentTarget.value}`);
        }}
      />
    );
  };
  if (parts.length === 0) {
    return (
      <Panel title="Services">
        The files have no workloads, so the system is a built-in one that fits your rules. Add the
        files that deploy your services.
      </Panel>
    );
  }
  const boxes = parts.map(({ name, role, product, instances }) => ({
    name,
    note: product || role,
    label: `${name} (${product || role})`,
    marks: role === "external" ? "" : plural(instances, "instance"),
    isDashed: role === "external" || role === "stand-in",
  }));
  const shown = edges.filter(({ from, to }) => !part || from === part.name || to === part.name);
  const callees = parts.filter(
    ({ name, role }) =>
      name !== selected && role !== "ingress" && !shown.some(({ to }) => to === name),
  );
  return (
    <>
      <Panel flush title="Services" side={<span className="dim">Dashed calls are optional.</span>}>
        <BoxGraph
          boxes={boxes}
          edges={edges}
          first={parts[0]?.name}
          selected={selected}
          select={(name) => {
            setSelected(name === selected ? undefined : name);
          }}
        />
      </Panel>
      <Panel title={part ? `Kind and calls of ${part.name}` : "Calls"}>
        {part ? (
          <div className={styles.row}>
            {choice(
              `Kind of ${part.name}`,
              part.name,
              part.product.toLowerCase() || part.role,
              kinds,
            )}
            <NativeSelect
              size="xs"
              aria-label={`Add a call from ${part.name}`}
              value=""
              disabled={!(part.role in USAGES)}
              data={[{ value: "", label: "Add a call to…" }, ...callees.map(({ name }) => name)]}
              onChange={(event) => {
                props.correct(`${part.name}:${event.currentTarget.value}=required`);
              }}
            />
          </div>
        ) : (
          <p className="dim">Select a service to change its kind or to add a call.</p>
        )}
        <table className={styles.calls}>
          <thead>
            <tr>
              <th scope="col">Call</th>
              <th scope="col">Use</th>
              <th scope="col">Evidence</th>
            </tr>
          </thead>
          <tbody>
            {shown.map((edge, i) => (
              <tr key={i}>
                <th scope="row">
                  {edge.from} → {edge.to}
                </th>
                <td>
                  {choice(
                    `Call from ${edge.from} to ${edge.to}`,
                    `${edge.from}:${edge.to}`,
                    usageOf(edge),
                    USAGES[parts.find(({ name }) => name === edge.from)?.role ?? ""] ?? [],
                  )}
                </td>
                <td className="dim">{edge.evidence}</td>
              </tr>
            ))}
          </tbody>
        </table>
      </Panel>
    </>
  );
}
