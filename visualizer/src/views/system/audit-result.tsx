import { AUDIT_TITLE, AuditPanel } from "../../widgets/audit-panel";
import { ErrorMessage } from "../../widgets/error-message";
import { Panel } from "../../widgets/panel";
import type { useAudit } from "./audit";

/** The audit of the uploaded files, or why there is none. */
export function AuditResult({ query }: { query: ReturnType<typeof useAudit> }) {
  if (query.error) {
    return (
      <Panel title={AUDIT_TITLE}>
        <ErrorMessage problem={query.error} retry={query.refetch} />
      </Panel>
    );
  }
  if (query.data) {
    return <AuditPanel audit={query.data} />;
  }
  return (
    <p className="dim" role="status">
      {query.isPending
        ? "Auditing your monitoring…"
        : "Nothing to audit: the files have no rules, and no Prometheus or Alertmanager configuration."}
    </p>
  );
}
