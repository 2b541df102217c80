import { useQuery } from "@tanstack/react-query";
import { send } from "../../api/client";
import { useSandbox } from "../../state/sandbox";
import { Empty } from "../../widgets/empty";
import { readDashboard } from "./dashboard";
import { DashboardPage } from "./dashboard-page";
import styles from "./dashboards.module.css";
import { queryPolicy } from "./refresh";
import { SAVED_PREFIX, savedJson } from "./saved-dashboards";
import type { Choices } from "./variables";

/** A Grafana dashboard from the server or the browser's storage, with the sandbox as data source. */
export default function GrafanaDashboard(props: {
  id: string;
  revision: number;
  choices: Choices;
  onChoose: (name: string, values: readonly string[]) => void;
}) {
  const { data: dashboard, error } = useDashboardFile(props.id, props.revision);
  if (dashboard) {
    return (
      <DashboardPage dashboard={dashboard} choices={props.choices} onChoose={props.onChoose} />
    );
  }
  return (
    error && (
      <div className={styles.wide}>
        <Empty title="Cannot open the dashboard">
          <h2 className="sr-only">Dashboards</h2>
          <p>{error.message}</p>
        </Empty>
      </div>
    )
  );
}

/** @param revision changes when a saved dashboard is replaced */
function useDashboardFile(name: string, revision: number) {
  const { id, details } = useSandbox();
  return useQuery({
    ...queryPolicy,
    gcTime: 0,
    queryKey: ["dashboard file", id, name, revision],
    queryFn: async ({ signal }) => {
      const path = { ...details.path, name };
      const json = name.startsWith(SAVED_PREFIX)
        ? savedJson(name)
        : await (
            await send("/api/sandboxes/{id}/grafana-dashboards/{name}", {
              ...details,
              path,
              signal,
            })
          ).text();
      if (json === undefined) {
        throw new Error("This dashboard is not saved in this browser. Open its JSON file.");
      }
      return readDashboard(json);
    },
    structuralSharing: false,
  });
}
