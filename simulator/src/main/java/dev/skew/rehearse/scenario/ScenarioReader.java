package dev.skew.rehearse.scenario;

import dev.skew.kernel.text.Problem;
import dev.skew.kernel.text.Problems;
import dev.skew.kernel.text.YamlTree;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.snakeyaml.engine.v2.nodes.MappingNode;
import org.snakeyaml.engine.v2.nodes.Node;
import org.snakeyaml.engine.v2.nodes.NodeTuple;
import org.snakeyaml.engine.v2.nodes.ScalarNode;

/** Reads scenario files; reports everything that is wrong with one at once. */
public final class ScenarioReader {

  private static final YamlTree.Kind KIND =
      new YamlTree.Kind("a scenario", "name, duration and topology");

  private ScenarioReader() {}

  /**
   * Reads a file.
   *
   * @throws ScenarioException with every problem, or one that says why the file cannot be read
   */
  public static Scenario read(Path file) throws ScenarioException {
    String name = Objects.toString(file.getFileName());
    try {
      // A file that is far too large is not even loaded.
      if (Files.size(file) > YamlTree.MAX_CHARACTERS) {
        throw refusal(
            name,
            "a scenario is limited to %d bytes, got %d"
                .formatted(YamlTree.MAX_CHARACTERS, Files.size(file)));
      }
      byte[] bytes = Files.readAllBytes(file);
      return read(
          name, StandardCharsets.UTF_8.newDecoder().decode(ByteBuffer.wrap(bytes)).toString());
    } catch (CharacterCodingException wrong) {
      throw refusal(name, "must be UTF-8 text");
    } catch (IOException wrong) {
      throw refusal(name, "cannot be read: " + reason(file, wrong));
    }
  }

  private static String reason(Path file, IOException wrong) {
    if (Files.notExists(file)) {
      return "no such file";
    }
    return Files.isDirectory(file) ? "is a directory" : wrong.toString();
  }

  private static ScenarioException refusal(String name, String message) {
    return new ScenarioException(List.of(new Problem(name, 1, 1, "", message)));
  }

  /**
   * Reads a text.
   *
   * @param name as problems show it
   * @throws ScenarioException with every problem
   */
  public static Scenario read(String name, String text) throws ScenarioException {
    return read(name, text, null);
  }

  /**
   * Reads a text under a given model.
   *
   * @param model overrides the file's own; null for that of the file, or else the default
   * @throws ScenarioException with every problem
   */
  public static Scenario read(String name, String text, @Nullable Model model)
      throws ScenarioException {
    Problems problems = new Problems(name);
    Scenario scenario = parse(text, model, problems);
    if (problems.count() > 0) {
      throw new ScenarioException(problems.inOrder());
    }
    return Objects.requireNonNull(scenario);
  }

  private static @Nullable Scenario parse(String text, @Nullable Model chosen, Problems problems) {
    Node root = YamlTree.read(text, KIND, problems);
    if (root == null) {
      return null;
    }
    List<Consumer<Names>> later = new ArrayList<>();
    Model model = chosen == null ? declaredModel(root) : chosen;
    Values values =
        ScenarioTable.SCENARIO.readFields(
            root, new Place(problems, later), ScenarioTable.defaults(model));
    if (values == null) {
      return null;
    }
    values.put(ScenarioTable.MODEL.key(), model.number());
    Names names = ScenarioTable.names(values, problems::noneBelow);
    later.forEach(check -> check.accept(names));
    return ScenarioTable.SCENARIO.make(values);
  }

  /** The model supplies the defaults of other fields. Errors in it are reported with theirs. */
  private static Model declaredModel(Node root) {
    if (root instanceof MappingNode mapping) {
      for (NodeTuple field : mapping.getValue()) {
        if (field.getKeyNode() instanceof ScalarNode key
            && key.getValue().equals(ScenarioTable.MODEL.key())) {
          Place unreported = new Place(new Problems(""), new ArrayList<>());
          Integer number = ScenarioTable.MODEL.shape().read(field.getValueNode(), unreported, null);
          return number == null ? Model.DEFAULT : Model.of(number);
        }
      }
    }
    return Model.DEFAULT;
  }
}
