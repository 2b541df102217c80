package dev.skew.serve.cli.server;

import dev.skew.serve.cli.console.CliCommand;
import dev.skew.serve.cli.console.ExitCode;
import dev.skew.serve.cli.help.Example;
import dev.skew.serve.journal.JournalBackup;
import dev.skew.serve.journal.JournalException;
import dev.skew.serve.journal.JournalSettings;
import java.nio.file.Path;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** Backs up a file journal. */
@Command(
    name = "backup",
    description = {
      "Back up a server's stored data (its journal) to a file.",
      "",
      "The server can keep running. For PostgreSQL, use pg_dump; see docs/server/hosting.md."
    })
@Example(purpose = "Back up ./skew-data", line = "skew backup skew-backup.db")
public final class BackupCommand extends CliCommand {

  @Parameters(paramLabel = "FILE", description = "File to create.")
  private Path backup = Path.of("");

  @Mixin private ConfigOptions options = new ConfigOptions();

  @Override
  public Integer call() throws JournalException {
    JournalSettings journal = options.journal();
    new JournalBackup(journal).writeTo(backup);
    console.printf("Backed up %s to %s.%n", journal, backup);
    return ExitCode.MET;
  }
}
