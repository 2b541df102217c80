package dev.skew.audit;

import dev.skew.monitoring.Wiring;

/** Audits monitoring without a simulation, for {@code skew audit} and {@code POST /api/audits}. */
public final class AuditJob {
  private AuditJob() {}

  /**
   * Runs the audit.
   *
   * @throws NothingToAuditException if the inputs have nothing to audit
   * @throws dev.skew.runs.input.HistoryException if the server cannot be queried
   */
  public static Audit run(AuditRequest request) {
    Wiring wiring = Wiring.read(request.files());
    Audit audit =
        request
            .server()
            .map(
                server ->
                    Auditor.ofServer(
                        server.client(),
                        server.alertmanager(),
                        server.now().toEpochMilli(),
                        wiring,
                        request.code()))
            .orElseGet(() -> Auditor.ofFiles(wiring, request.code()));
    if (isEmpty(audit, wiring)) {
      throw new NothingToAuditException();
    }
    return audit;
  }

  static boolean isEmpty(Audit audit, Wiring wiring) {
    return wiring.units().isEmpty()
        && wiring.monitors().isEmpty()
        && audit.servers().isEmpty()
        && audit.routings().isEmpty()
        && audit.findings().isEmpty();
  }
}
