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

/** Restores a file journal. */
@Command(
    name = "restore",
    description = {
      "Restore a server's stored data (its journal) from a backup.",
      "",
      "Stop the server first, and run this as its user. The previous journal is moved aside."
    })
@Example(purpose = "Restore ./skew-data", line = "skew restore skew-backup.db")
public final class RestoreCommand extends CliCommand {

  @Parameters(paramLabel = "FILE", description = "File that skew backup wrote.")
  private Path backup = Path.of("");

  @Mixin private ConfigOptions options = new ConfigOptions();

  @Override
  public Integer call() throws JournalException {
    JournalSettings journal = options.journal();
    new JournalBackup(journal)
        .restoreFrom(backup)
        .ifPresent(aside -> console.printf("Moved the previous journal to %s.%n", aside));
    console.printf("Restored %s from %s.%n", journal, backup);
    return ExitCode.MET;
  }
}
