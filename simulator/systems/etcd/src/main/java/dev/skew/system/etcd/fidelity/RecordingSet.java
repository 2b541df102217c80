package dev.skew.system.etcd.fidelity;

import dev.skew.system.etcd.fidelity.CsvTable.Row;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.zip.GZIPInputStream;

/**
 * A set of recordings: optional CSV files with known names, whose columns give the cluster sizes,
 * delays, losses and modes.
 */
public record RecordingSet(List<Experiment> experiments) {

  /** Ten times the size of the largest known recording. */
  private static final long MAX_BYTES = 64L << 20;

  /** The version of etcd that gave the built-in recordings, and that all experiments simulate. */
  public static final String ETCD_VERSION = "3.4.23";

  /**
   * Reads every known file in a directory.
   *
   * @throws RecordingException with all problems, each with file and line
   */
  public static RecordingSet read(Path directory) {
    RecordingProblems problems = new RecordingProblems();
    if (!Files.isDirectory(directory)) {
      problems.add(
          directory.toString(),
          "not a directory; specify the directory that contains the recordings");
      problems.throwIfAny();
    }
    Map<String, String> texts = new LinkedHashMap<>();
    for (String name : RecordingFile.names()) {
      Path file = directory.resolve(name);
      if (Files.exists(file)) {
        texts.put(name, textOf(file, name, problems));
      }
    }
    if (texts.isEmpty()) {
      problems.add(
          directory.toString(),
          "no recordings found; expected one or more of " + RecordingFile.names());
    }
    return parse(texts, problems);
  }

  public static RecordingSet builtIn() {
    Map<String, String> texts = new LinkedHashMap<>();
    RecordingFile.names().forEach(name -> texts.put(name, unzip("recordings/" + name + ".gz")));
    return parse(texts, new RecordingProblems());
  }

  private static String unzip(String resource) {
    InputStream packed = RecordingSet.class.getResourceAsStream(resource);
    if (packed == null) {
      throw new IllegalStateException("the program was built without " + resource);
    }
    try (packed;
        InputStream in = new GZIPInputStream(packed)) {
      return new String(in.readAllBytes(), StandardCharsets.UTF_8);
    } catch (IOException e) {
      throw new UncheckedIOException("cannot read " + resource, e);
    }
  }

  /** Parses file contents by file name, ignoring unknown names; throws if there is any problem. */
  static RecordingSet parse(Map<String, String> textByName, RecordingProblems problems) {
    Map<RecordingFile, List<Row>> tables = new EnumMap<>(RecordingFile.class);
    for (RecordingFile file : RecordingFile.values()) {
      String text = textByName.get(file.fileName());
      if (text != null) {
        tables.put(file, CsvTable.parse(file.fileName(), text, file.columns(), problems));
      }
    }
    List<Experiment> experiments =
        tables.keySet().stream().flatMap(file -> file.experiments(tables)).toList();
    problems.throwIfAny();
    return new RecordingSet(experiments);
  }

  private static String textOf(Path file, String name, RecordingProblems problems) {
    try {
      if (Files.size(file) > MAX_BYTES) {
        problems.add(name, "exceeds the size limit of " + MAX_BYTES + " bytes");
        return "";
      }
      return Files.readString(file, StandardCharsets.UTF_8);
    } catch (CharacterCodingException e) {
      problems.add(name, "is not UTF-8 text");
      return "";
    } catch (IOException e) {
      throw new UncheckedIOException("cannot read " + file, e);
    }
  }

  /** The experiments whose names contain a text. */
  public RecordingSet only(String text) {
    return new RecordingSet(experiments.stream().filter(one -> one.name().contains(text)).toList());
  }
}
