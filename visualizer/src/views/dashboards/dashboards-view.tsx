import { useWindowEvent } from "@mantine/hooks";
import { lazy, Suspense, useState } from "react";
import { callApi } from "../../api/client";
import { useOnce } from "../../state/queries";
import { useSandbox } from "../../state/sandbox";
import { Empty } from "../../widgets/empty";
import { ErrorMessage } from "../../widgets/error-message";
import { availability, type Catalog, defaultOf, groupsOf, idOf } from "./catalog";
import styles from "./dashboards.module.css";
import { readText } from "./json-file";
import { OpenDialog } from "./open-dialog";
import { Picker } from "./picker";
import { RATED, type RatedDashboard } from "./rated";
import { removeDashboard, saveDashboard, savedDashboards } from "./saved-dashboards";
import { useSelection } from "./selection";

const GrafanaDashboard = lazy(() => import("./grafana-dashboard"));

/** One dashboard of the sandbox at a time: Skew's own, a team's, or one that the user has opened. */
export default function DashboardsView() {
  const { isRestricted } = useSandbox();
  const { data, error, refetch } = useOnce(
    ["dashboard lists", isRestricted],
    async (details) => {
      const [rated, grafana] = await Promise.all([
        callApi("/api/sandboxes/{id}/dashboards", details),
        callApi("/api/sandboxes/{id}/grafana-dashboards", details),
      ]);
      return { rated: rated.dashboards, grafana: grafana.dashboards };
    },
    true,
  );
  return data ? (
    <Dashboards {...data} />
  ) : (
    error && <ErrorMessage problem={error} retry={refetch} />
  );
}

function Dashboards(served: Omit<Catalog, "saved">) {
  const selection = useSelection();
  const files = useOwnFiles(selection.open);
  const catalog = { ...served, saved: files.saved };
  const id = idOf(selection.dashboardId ?? defaultOf(catalog) ?? "", catalog);
  const rated = RATED.find((each) => each.id === id);
  return (
    <div className={styles.view}>
      <Picker
        groups={groupsOf(catalog)}
        id={id}
        own={files.saved.find((each) => each.id === id)}
        onSelect={selection.open}
        onAdd={files.ask}
        onRemove={files.remove}
      />
      <Suspense key={`${id} ${files.revision}`}>
        {rated ? (
          <Rated dashboard={rated} catalog={catalog} />
        ) : (
          <GrafanaDashboard
            id={id}
            revision={files.revision}
            choices={selection.choices}
            onChoose={(name, values) => {
              selection.choose(id, name, values);
            }}
          />
        )}
      </Suspense>
      {files.dialog}
    </div>
  );
}

function Rated(props: { dashboard: RatedDashboard; catalog: Catalog }) {
  const { title, content } = props.dashboard;
  const state = availability(props.dashboard, props.catalog);
  const reason = state === "withheld" ? "opens after the drill" : "does not apply to this scenario";
  return (
    <div className={styles.wide}>
      {state === "offered" ? (
        <>
          <h1 className="sr-only">{title}</h1>
          {content}
        </>
      ) : (
        <Empty title={`The ${title} dashboard ${reason}`}>
          <p>Select another dashboard from the list.</p>
        </Empty>
      )}
    </div>
  );
}

/** The Grafana dashboards that are saved in this browser, and the ways to add one. */
function useOwnFiles(select: (id: string | undefined) => void) {
  const [saved, setSaved] = useState(savedDashboards);
  const [revision, setRevision] = useState(0);
  const [dialog, setDialog] = useState<{ error?: string }>();
  const show = (id: string | undefined) => {
    setSaved(savedDashboards());
    setRevision(performance.now());
    setDialog(undefined);
    select(id);
  };
  const open = async (source: File | string) => {
    try {
      show(saveDashboard(typeof source === "string" ? source : await readText(source)));
    } catch (failure) {
      const { message } = failure as Error;
      setDialog({ error: typeof source === "string" ? message : `${source.name}: ${message}` });
    }
  };
  useDropAndPaste((source) => void open(source));
  return {
    saved,
    revision,
    ask: () => {
      setDialog({});
    },
    remove: (id: string) => {
      removeDashboard(id);
      show(undefined);
    },
    dialog: dialog && (
      <OpenDialog
        error={dialog.error}
        onOpen={(source) => void open(source)}
        onClose={() => {
          setDialog(undefined);
        }}
      />
    ),
  };
}

/** Accepts a file dropped anywhere on the page, and JSON pasted outside of an input. */
function useDropAndPaste(onOpen: (source: File | string) => void): void {
  useWindowEvent("dragover", (event) => {
    if (event.dataTransfer?.types.includes("Files")) {
      event.preventDefault();
    }
  });
  useWindowEvent("drop", (event) => {
    const file = event.dataTransfer?.files[0];
    if (file) {
      event.preventDefault();
      onOpen(file);
    }
  });
  useWindowEvent("paste", ({ target, clipboardData }) => {
    const source = clipboardData?.files[0] ?? clipboardData?.getData("text");
    if (source && !(target instanceof Element && target.closest("input, textarea"))) {
      onOpen(source);
    }
  });
}
