package dev.skew.serve.job;

import dev.skew.kernel.text.JsonText;
import dev.skew.kernel.text.Sha256;
import dev.skew.monitoring.repository.RepositoryFile;
import dev.skew.project.WiringReport;
import java.util.List;

/**
 * Tells whether two versions of monitoring files, such as with and without credentials, have the
 * same audit.
 */
public final class AuditDigest {
  private AuditDigest() {}

  public static String of(List<RepositoryFile> files) {
    return Sha256.hex(
        WiringReport.of(files).map(audit -> JsonText.object(audit::writeTo)).orElse(""));
  }
}
