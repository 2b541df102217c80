package dev.skew.setup.project;

import dev.skew.kernel.text.LineMerge;
import dev.skew.project.Project;
import dev.skew.rehearse.scenario.ScenarioSchema;
import dev.skew.runs.file.OutputException;
import dev.skew.runs.file.OutputFile;
import dev.skew.runs.input.BadInputException;
import dev.skew.runs.input.InputFiles;
import dev.skew.setup.draft.Starter;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Collects the new texts of a project's files, and writes all or none of them. A project keeps a
 * copy of each file as it was drafted, so that the next draft can be merged with the user's edits.
 */
public final class ProjectWriter {

  private static final List<String> GENERATED_FILES =
      List.of(
          Starter.SCENARIO_FILE,
          Starter.PROFILE_FILE,
          Project.MANIFEST,
          Starter.CORRECTIONS_FILE,
          "scenario.schema.json",
          AlertingFiles.COPIED_RULES);

  private final Path directory;

  /** The texts to write, by their paths in the project. */
  private final Map<String, String> texts = new LinkedHashMap<>();

  private final List<ProjectChanges.Merge> merges = new ArrayList<>();

  /** The directory need not exist yet. */
  public ProjectWriter(Path directory) {
    this.directory = directory;
  }

  /** Skew's own output, which is no input even if the project is inside a searched directory. */
  public List<Path> generatedFiles() {
    Stream<String> unedited =
        Stream.of(AlertingFiles.ROUTING)
            .filter(
                name ->
                    exists(draftedCopyOf(name)) && read(name).equals(read(draftedCopyOf(name))));
    return Stream.concat(GENERATED_FILES.stream(), unedited).map(this::path).toList();
  }

  /** Refuses files that exist, unless an earlier draft wrote them. */
  public void requireAbsentOrDrafted(Collection<String> names) {
    requireAbsent(names.stream().filter(name -> !exists(draftedCopyOf(name))).toList());
  }

  void requireAbsent(List<String> names) {
    List<String> conflicts =
        names.stream()
            .filter(this::exists)
            .map(name -> path(name) + ": already exists; remove it or specify another directory")
            .toList();
    if (!conflicts.isEmpty()) {
      throw new BadInputException(conflicts);
    }
  }

  Path path(String name) {
    return directory.resolve(name);
  }

  Optional<String> read(String name) {
    return exists(name) ? Optional.of(InputFiles.anyText(path(name))) : Optional.empty();
  }

  void put(String name, String text) {
    texts.put(name, text);
  }

  /**
   * Adds the files of a draft, merged with the user's edits.
   *
   * @param others further drafted texts, by their paths in the project
   */
  public void putDraft(Starter draft, Map<String, String> others) {
    requireAbsentOrDrafted(others.keySet());
    String scenario = putWithEdits(Starter.SCENARIO_FILE, draft.scenario());
    String profile = putWithEdits(Starter.PROFILE_FILE, draft.profile());
    if (!merges.isEmpty()) {
      Starter.requireValid(
          scenario,
          profile,
          "your edits do not fit the new draft, so nothing was written; undo them, or specify another directory:");
    }
    others.forEach(this::putWithEdits);
    put(Starter.SCHEMA_FILE, ScenarioSchema.json());
  }

  /** Returns the text as it will be written. */
  private String putWithEdits(String name, String draft) {
    String lastDraft = read(draftedCopyOf(name)).orElse("");
    String current = read(name).orElse(lastDraft);
    String text = current.equals(lastDraft) ? draft : merge(name, lastDraft, current, draft);
    put(name, text);
    put(draftedCopyOf(name), draft);
    return text;
  }

  private String merge(String name, String lastDraft, String edited, String draft) {
    LineMerge merge;
    try {
      merge = LineMerge.of(lastDraft, edited, draft);
    } catch (IllegalArgumentException e) {
      throw new BadInputException(
          path(name) + ": has too many edits to merge; specify another directory");
    }
    List<String> dropped =
        merge.dropped().stream().filter(line -> !line.strip().startsWith("#")).toList();
    merges.add(new ProjectChanges.Merge(path(name), dropped));
    return merge.text();
  }

  /** Replaces each file atomically, and only after all texts are on the disk. */
  public ProjectChanges write() {
    List<ProjectChanges.Written> written =
        texts.keySet().stream()
            .filter(name -> !name.startsWith(Starter.STATE_DIRECTORY))
            .map(name -> new ProjectChanges.Written(path(name), !exists(name)))
            .toList();
    Map<Path, String> files = new LinkedHashMap<>();
    texts.forEach((name, text) -> files.put(path(name), text));
    try {
      files.keySet().forEach(OutputFile::createDirectoryOf);
      OutputFile.replaceAll(files, OutputFile::generated);
    } catch (OutputException e) {
      throw new BadInputException(e.getMessage() + "; specify a writable directory");
    }
    return new ProjectChanges(written, List.copyOf(merges));
  }

  static String draftedCopyOf(String name) {
    return Starter.STATE_DIRECTORY + name;
  }

  private boolean exists(String name) {
    return Files.exists(path(name), LinkOption.NOFOLLOW_LINKS);
  }
}
