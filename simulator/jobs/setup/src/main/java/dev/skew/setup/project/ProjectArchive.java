package dev.skew.setup.project;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.skew.rehearse.scenario.ScenarioSchema;
import dev.skew.rehearse.scenario.SourceText;
import dev.skew.setup.draft.Starter;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.LocalDateTime;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;

/** A draft with the team's rules and routing, as a project that refers to no other file. */
public record ProjectArchive(
    Starter starter, List<SourceText> rules, Optional<String> routing, List<String> corrections) {

  /** A fixed time, so that the same draft gives the same bytes. */
  private static final LocalDateTime MODIFIED = LocalDateTime.of(2000, 1, 1, 0, 0);

  /** An archive of the files, under the names by which the commands find them. */
  public byte[] zip() {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (ZipOutputStream zip = new ZipOutputStream(bytes)) {
      for (Map.Entry<String, String> file : files().entrySet()) {
        ZipEntry entry = new ZipEntry(file.getKey());
        entry.setTimeLocal(MODIFIED);
        zip.putNextEntry(entry);
        zip.write(file.getValue().getBytes(UTF_8));
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return bytes.toByteArray();
  }

  private Map<String, String> files() {
    Map<String, String> files = new LinkedHashMap<>();
    files.put(Starter.SCENARIO_FILE, starter.scenario());
    files.put(Starter.PROFILE_FILE, starter.profile());
    files.put(ProjectWriter.draftedCopyOf(Starter.SCENARIO_FILE), starter.scenario());
    files.put(ProjectWriter.draftedCopyOf(Starter.PROFILE_FILE), starter.profile());
    files.put(Starter.SCHEMA_FILE, ScenarioSchema.json());
    files.put(
        Starter.CORRECTIONS_FILE,
        corrections.stream().map(each -> each + "\n").collect(Collectors.joining()));
    for (int i = 0; i < rules.size(); i++) {
      // The number keeps names apart, and the rest is valid on any file system.
      String name = rules.get(i).name().replaceAll(".*/|\\.\\w+$", "").replaceAll("[^\\w-]+", "-");
      files.put("rules/%d-%.80s.yml".formatted(i + 1, name), rules.get(i).text());
    }
    routing.ifPresent(text -> files.put(AlertingFiles.ROUTING, text));
    return files;
  }
}
