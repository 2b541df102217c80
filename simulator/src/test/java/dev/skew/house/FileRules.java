package dev.skew.house;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.junit.ArchTest;
import java.util.List;
import java.util.regex.Pattern;

/** The part of {@link ArchitectureIT} that keeps a failed write from destroying a user's file. */
final class FileRules {

  /** The classes that may open a file for writing. Others use {@code OutputFile}. */
  private static final List<String> WRITERS =
      List.of(
          "runs.file.OutputFile",
          // They open only a lock file.
          "training.exam.ResultsFile",
          "serve.cli.connect.ToolFiles",
          "serve.journal.FileJournal",
          // They write scratch files in the temporary directory.
          "audit.change.CommitCopy",
          "audit.change.Git",
          "incidents.read.SlackExport",
          "setup.source.ChartCopier",
          // It only appends lines, and its reader skips a partial one.
          "training.progress.ProgressFile",
          // It renames a complete snapshot, and must fail rather than replace a file.
          "serve.journal.JournalBackup",
          // Only the build runs it.
          "observe.dashboard.GrafanaFiles");

  private static final Pattern WRITE =
      Pattern.compile(
          """
          java\\.nio\\.file\\.Files\\.(write|newBufferedWriter|newOutputStream|newByteChannel|copy|move|createFile)
          | java\\.nio\\.channels\\.\\w*FileChannel\\.open
          | java\\.io\\.(FileOutputStream|FileWriter|RandomAccessFile|PrintWriter|PrintStream)
            \\.<init>\\((java\\.io\\.File|java\\.lang\\.String)\\b
          | .*\\.writeValues?\\(java\\.io\\.File\\b
          | .*BodyHandlers\\.ofFile
          """,
          Pattern.COMMENTS);

  private FileRules() {}

  @ArchTest
  static void outputFilesAreReplacedAtomically(JavaClasses classes) {
    assertThat(classes.stream().filter(FileRules::writesFiles).map(FileRules::outerName).distinct())
        .as("classes that open a file for writing; use OutputFile")
        .containsExactlyInAnyOrderElementsOf(WRITERS);
  }

  private static boolean writesFiles(JavaClass type) {
    return type.getAccessesFromSelf().stream()
        .anyMatch(access -> WRITE.matcher(access.getTarget().getFullName()).lookingAt());
  }

  private static String outerName(JavaClass type) {
    return type.getName().substring(ArchitectureIT.ROOT.length() + 1).replaceFirst("\\$.*", "");
  }
}
