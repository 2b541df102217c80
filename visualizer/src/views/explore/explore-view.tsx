import { SegmentedControl } from "@mantine/core";
import { type ComponentType, lazy, type ReactNode, Suspense } from "react";
import styles from "./explore.module.css";
import { type Kind, useQueryAddress } from "./query-address";

const KINDS: readonly { value: Kind; label: string }[] = [
  { value: "promql", label: "PromQL" },
  { value: "sql", label: "SQL" },
  { value: "events", label: "Events" },
];

/** Each with its own part of the editor, which is heavy. */
const PAGES: Readonly<Record<Kind, ComponentType<{ kinds: ReactNode }>>> = {
  promql: lazy(() => import("./promql-page")),
  sql: lazy(() => import("./sql-page")),
  events: lazy(() => import("./event-page")),
};

/** Ask the cluster what engineers ask: metrics, records and logs. */
export default function ExploreView() {
  const { kind, ask } = useQueryAddress();
  const Page = PAGES[kind];
  const kinds = (
    <SegmentedControl
      size="xs"
      aria-label="Query type"
      data={[...KINDS]}
      value={kind}
      onChange={(next) => {
        ask("", next);
      }}
    />
  );
  return (
    <div className={styles.explore}>
      <Suspense fallback={<div className={styles.bar}>{kinds}</div>}>
        <Page kinds={kinds} />
      </Suspense>
    </div>
  );
}
