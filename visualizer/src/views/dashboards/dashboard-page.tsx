import { keepPreviousData, useQuery } from "@tanstack/react-query";
import { memo, useMemo, useState } from "react";
import { plural } from "../../base/plural";
import { stopwatch } from "../../base/time";
import { useSandbox } from "../../state/sandbox";
import { Empty } from "../../widgets/empty";
import { type Dashboard, MAX_PANELS } from "./dashboard";
import { DashboardPanel } from "./dashboard-panel";
import styles from "./dashboards.module.css";
import { prometheusOf } from "./data-source";
import { constant } from "./interpolate";
import { layOut, type Section } from "./layout";
import { DASHBOARD_QUERY, queryPolicy, useTimeRange } from "./refresh";
import type { Variable } from "./schema";
import type { TimeRange } from "./time-range";
import { VariableControls } from "./variable-controls";
import { type Choices, type ResolvedVariable, resolveVariables } from "./variables";

/** A dashboard at the time cursor, below a bar with its variables. */
export function DashboardPage(props: {
  dashboard: Dashboard;
  choices: Choices;
  onChoose: (name: string, values: readonly string[]) => void;
}) {
  const { dashboard, choices } = props;
  const { variables } = dashboard;
  const { id, details } = useSandbox();
  const wanted = useTimeRange();
  // The range comes with the variables, so that panels never query with a mix of old and new.
  const { data, error, isPlaceholderData } = useQuery({
    ...queryPolicy,
    queryKey: [DASHBOARD_QUERY, id, variables, choices, wanted],
    queryFn: async ({ signal }) => {
      const prometheus = prometheusOf({ ...details, signal });
      return (
        wanted && {
          range: wanted,
          resolved: await resolveVariables({ variables, range: wanted, prometheus }, choices),
        }
      );
    },
    enabled: wanted !== undefined,
    placeholderData: keepPreviousData,
  });
  return (
    <>
      <div className={styles.bar}>
        {data && <VariableControls variables={data.resolved} onChange={props.onChoose} />}
        {data && (
          <span className={styles.time}>
            Data at {stopwatch((data.range.to - data.range.origin) / 1000, 0)}
          </span>
        )}
      </div>
      <div className={styles.content} aria-busy={!error && (!data || isPlaceholderData)}>
        <h2 className="sr-only">{dashboard.title}</h2>
        {error && (
          <p role="alert" className={styles.problem}>
            Cannot load the variables: {error.message}
          </p>
        )}
        {data && <Grid dashboard={dashboard} resolved={data.resolved} range={data.range} />}
      </div>
    </>
  );
}

const Grid = memo(function Grid(props: {
  dashboard: Dashboard;
  resolved: readonly ResolvedVariable[];
  range: TimeRange;
}) {
  const { dashboard, resolved, range } = props;
  const { sections, isTruncated } = useMemo(() => {
    const scope = new Map(resolved.map(({ definition, binding }) => [definition.name, binding]));
    return layOut(dashboard.rows, scope.set("__dashboard", constant(dashboard.title)));
  }, [dashboard, resolved]);
  return (
    <>
      {resolved.map(
        ({ definition, problem, binding }, i) =>
          // A custom value for All works without options.
          problem !== undefined &&
          binding.allValue === undefined && (
            <p key={i} className={styles.problem}>
              Variable <code>${definition.name}</code>: {problem}
            </p>
          ),
      )}
      {isTruncated && (
        <p className={styles.problem}>
          Only the first {MAX_PANELS} panels and rows are shown. Select fewer values of the repeated
          variables.
        </p>
      )}
      {sections.length === 0 && <Empty title="The dashboard has no panels" />}
      {sections.map((section) => (
        <Row key={section.key} section={section} range={range} variables={dashboard.variables} />
      ))}
    </>
  );
});

function Row(props: { section: Section; range: TimeRange; variables: readonly Variable[] }) {
  const { title, panels, isCollapsed } = props.section;
  const [isOpen, setOpen] = useState(!isCollapsed);
  return (
    <section>
      {title !== undefined && (
        <h3 className={styles.row}>
          <button
            type="button"
            aria-expanded={isOpen}
            onClick={() => {
              setOpen(!isOpen);
            }}
          >
            {title.trim() || <span className="sr-only">Untitled row</span>}
            {!isOpen && <span className="dim">{plural(panels.length, "panel")}</span>}
          </button>
        </h3>
      )}
      {isOpen && (
        <div className={styles.grid}>
          {panels.map((placed) => (
            <DashboardPanel
              key={placed.key}
              placed={placed}
              range={props.range}
              variables={props.variables}
            />
          ))}
        </div>
      )}
    </section>
  );
}
