package dev.skew.serve.cli.input;

import dev.skew.incidents.read.SlackExport;
import dev.skew.incidents.read.TimelineFile;
import dev.skew.incidents.read.TimelineReader;
import dev.skew.kernel.text.BadFileException;
import dev.skew.rehearse.catalog.EntryKind;
import dev.skew.runs.input.BadInputException;
import dev.skew.runs.input.InputFiles;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Reads the files, directories and archives that describe incidents. */
public final class TimelineFiles {
  private TimelineFiles() {}

  /** Takes only the given channel from a Slack export, or all if it is null. */
  public static List<TimelineFile> read(List<Path> arguments, @Nullable String channel)
      throws BadFileException {
    List<TimelineFile> files = new ArrayList<>();
    int remaining = TimelineReader.MAX_BYTES;
    for (Path argument : arguments) {
      Path located = InputFiles.locate(argument, EntryKind.TIMELINE);
      boolean isDirectory = Files.isDirectory(located);
      List<TimelineFile> export = isDirectory ? slackExport(located, channel) : List.of();
      files.addAll(export);
      List<Path> plain = isDirectory && export.isEmpty() ? filesIn(located) : List.of();
      for (Path file : isDirectory ? plain : List.of(located)) {
        byte[] bytes = bytes(file, remaining);
        remaining -= bytes.length;
        files.addAll(
            TimelineFile.decodeAll((isDirectory ? file : argument).toString(), bytes, channel));
        TimelineReader.checkSize(files);
      }
      TimelineReader.checkSize(files);
    }
    return files;
  }

  private static List<TimelineFile> slackExport(Path directory, @Nullable String channel)
      throws BadFileException {
    try {
      return SlackExport.read(directory, channel);
    } catch (IOException | UncheckedIOException e) {
      throw new BadInputException(directory + ": cannot be read: " + e.getMessage());
    }
  }

  private static List<Path> filesIn(Path directory) {
    try (Stream<Path> entries = Files.list(directory)) {
      List<Path> all =
          entries
              .filter(entry -> !entry.getFileName().toString().startsWith("."))
              .sorted()
              .toList();
      if (all.isEmpty() || !all.stream().allMatch(Files::isRegularFile)) {
        throw new BadInputException(
            directory + ": must contain timeline files and no directories, or be a Slack export");
      }
      return all;
    } catch (IOException e) {
      throw new BadInputException(directory + ": cannot be listed");
    }
  }

  private static byte[] bytes(Path file, int limit) {
    try (InputStream in = Files.newInputStream(file)) {
      boolean isTooLarge = Files.isRegularFile(file) && Files.size(file) > limit;
      byte[] bytes = isTooLarge ? new byte[0] : in.readNBytes(limit + 1);
      if (isTooLarge || bytes.length > limit) {
        throw new BadInputException(
            "%s: exceeds the size limit for timelines (%d MiB in all); export a shorter time range"
                .formatted(file, TimelineReader.MAX_BYTES >> 20));
      }
      return bytes;
    } catch (IOException e) {
      throw new BadInputException(file + ": " + InputFiles.reason(file, e));
    }
  }
}
