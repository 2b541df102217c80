package dev.skew.runs.input;

import dev.skew.kernel.text.Listing;
import dev.skew.kernel.text.YamlTree;
import dev.skew.rehearse.catalog.EntryKind;
import dev.skew.rehearse.catalog.ScenarioBase;
import dev.skew.rehearse.scenario.MonitoringProfile;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** Reads the files that users specify and converts I/O failures to readable errors. */
public final class InputFiles {

  /** About 100 times the size of a typical handwritten file. */
  public static final int MAX_TEXT_BYTES = 1024 * 1024;

  /** The limit for all files of a command together. */
  public static final int MAX_TOTAL_CHARACTERS = 32 << 20;

  public static final int MAX_LISTED = 5;

  private InputFiles() {}

  /** The first few paths of a list, such as "a.yml, b.yml and 20 more". */
  public static String listing(List<?> files) {
    return Listing.of(files, MAX_LISTED);
  }

  /**
   * Resolves an argument to the user's file, or else to the built-in file of that name. Names have
   * no extension, so a built-in never replaces a missing file such as {@code rules.yml}.
   */
  public static Path locate(Path argument, EntryKind... accepted) {
    if (!Files.notExists(argument) && !Files.isDirectory(argument)) {
      return argument;
    }
    List<EntryKind> kinds = List.of(accepted);
    String name = argument.toString();
    Path local = Path.of("scenarios").resolve(name + ".yaml");
    if (kinds.contains(EntryKind.SCENARIO) && Files.exists(local)) {
      return local;
    }
    Optional<Path> builtIn = BuiltIns.find(name, kinds);
    if (builtIn.isPresent() || Files.isDirectory(argument)) {
      return builtIn.orElse(argument);
    }
    boolean isName = !name.contains(".") && !argument.isAbsolute();
    String hint =
        BuiltIns.suggest(name, kinds)
            .map(nearest -> "; did you mean the built-in " + nearest + "?")
            .orElse(isName ? "; see skew list" : "");
    throw new BadInputException(name + ": no such file" + (isName ? " or built-in" : "") + hint);
  }

  public static String scenarioText(Path file) {
    Path located = locate(file, EntryKind.SCENARIO);
    return ScenarioBase.complete(located, text(located, "a scenario"));
  }

  public static String scriptText(Path file) {
    return text(file, EntryKind.SCRIPT, "a script");
  }

  public static String ruleText(Path file) {
    return text(locate(file, EntryKind.RULES), "a rule file", YamlTree.MAX_STREAM_CHARACTERS);
  }

  public static String routingText(Path file) {
    return text(file, "a configuration", YamlTree.MAX_STREAM_CHARACTERS);
  }

  /** Reads a file, or the built-in of that name. */
  public static String text(Path file, EntryKind kind, String description) {
    return text(locate(file, kind), description);
  }

  public static String text(Path file, String description) {
    return text(file, description, MAX_TEXT_BYTES);
  }

  /** A file of any kind. Its reader may have a lower limit. */
  public static String anyText(Path file) {
    return text(
        locate(file, BuiltIns.KINDS.toArray(EntryKind[]::new)),
        "an input file",
        YamlTree.MAX_STREAM_CHARACTERS);
  }

  private static String text(Path file, String description, int maxBytes) {
    try (InputStream in = Files.newInputStream(file)) {
      byte[] bytes = in.readNBytes(maxBytes + 1);
      if (bytes.length > maxBytes) {
        throw new BadInputException(
            file + ": exceeds the size limit for " + description + " (" + maxBytes + " bytes)");
      }
      return StandardCharsets.UTF_8.newDecoder().decode(ByteBuffer.wrap(bytes)).toString();
    } catch (CharacterCodingException e) {
      throw new BadInputException(file + ": not UTF-8 text; save the file as UTF-8");
    } catch (IOException e) {
      throw new BadInputException(file + ": " + reason(file, e));
    }
  }

  /** A short explanation of why a file could not be opened. */
  public static String reason(Path file, IOException e) {
    if (e instanceof NoSuchFileException) {
      return "no such file";
    }
    if (Files.isDirectory(file)) {
      return "is a directory; expected a file";
    }
    if (Files.exists(file) && !Files.isReadable(file)) {
      return "permission denied";
    }
    String message = e.getMessage();
    return message == null || message.equals(file.toString())
        ? "cannot be opened (" + e.getClass().getSimpleName() + ")"
        : message;
  }

  /** Reads a monitoring profile from a file or by its built-in name. */
  public static MonitoringProfile profile(Path file) {
    return FileParser.parseInput(
        () ->
            MonitoringProfile.read(
                file.toString(), text(file, EntryKind.PROFILE, "a monitoring profile")));
  }
}
