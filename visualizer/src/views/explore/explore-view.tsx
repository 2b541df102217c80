import { SegmentedControl } from "@mantine/core";
import { type ComponentType, lazy, type ReactNode, Suspense } from "react";
import styles from "./explore.module.css";
import { type Kind, useUrlQuery } from "./url-query";

const KINDS: readonly { value: Kind; label: string }[] = [
  { value: "promql", label: "PromQL" },
  { value: "sql", label: "SQL" },
  { value: "events", label: "Events" },
];

/** Loaded lazily, because the editor languages are large. */
const PAGES: Readonly<Record<Kind, ComponentType<{ kindPicker: ReactNode }>>> = {
  promql: lazy(() => import("./promql-page")),
  sql: lazy(() => import("./sql-page")),
  events: lazy(() => import("./event-page")),
};

/** Queries metrics, SQL tables and logs. */
export default function ExploreView() {
  const { kind, openQuery } = useUrlQuery();
  const Page = PAGES[kind];
  const kindPicker = (
    <SegmentedControl
      size="xs"
      aria-label="Query type"
      data={[...KINDS]}
      value={kind}
      onChange={(next) => {
        openQuery("", next);
      }}
    />
  );
  return (
    <div className={styles.explore}>
      <Suspense fallback={<div className={styles.bar}>{kindPicker}</div>}>
        <Page kindPicker={kindPicker} />
      </Suspense>
    </div>
  );
}
