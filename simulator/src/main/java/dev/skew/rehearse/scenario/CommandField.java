package dev.skew.rehearse.scenario;

import dev.skew.world.fault.FaultScript;
import dev.skew.world.fault.FaultSyntaxException;
import dev.skew.world.fault.FaultSyntaxException.Mistake;
import dev.skew.world.fault.grammar.FaultGrammar;
import dev.skew.world.fault.grammar.FaultGrammar.Given;
import dev.skew.world.fault.nemesis.Feasibility;
import dev.skew.world.fault.spi.FaultTypes;
import dev.skew.world.fault.spi.Verb;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.snakeyaml.engine.v2.common.ScalarStyle;
import org.snakeyaml.engine.v2.nodes.Node;
import org.snakeyaml.engine.v2.nodes.ScalarNode;

/** A field that holds a command line: each mistake is shown where it stands in the line. */
final class CommandField {

  /** Text, for which the schema suggests every declared command. */
  static final Shape<String> COMMAND =
      new Shape<>() {
        private final Shape<String> text = Scalars.text(4_096);

        @Override
        public @Nullable String read(Node node, Place place, @Nullable String base) {
          return text.read(node, place, base);
        }

        @Override
        public Map<String, Object> schema(Map<String, Object> definitions) {
          Map<String, Object> schema = new LinkedHashMap<>(text.schema(definitions));
          schema.put("examples", FaultTypes.verbs().stream().map(Verb::call).toList());
          return schema;
        }

        @Override
        public String description() {
          return text.description();
        }

        @Override
        public String type() {
          return text.type();
        }
      };

  private CommandField() {}

  /** Reads the command and reports what is wrong with it, or cannot be done in this scenario. */
  static void check(Values values, Field<?, String> field, Given given) {
    try {
      FaultScript script = FaultGrammar.parse(values.get(field), given);
      values
          .place()
          .later(
              names ->
                  Feasibility.refusals(script, names)
                      .forEach(reason -> values.reject(field, reason)));
    } catch (FaultSyntaxException wrong) {
      for (Mistake mistake : wrong.mistakes()) {
        int column = column(values.where(field), mistake.offset());
        values.reject(field, column, mistake.message());
      }
    }
  }

  /** A command in which nothing was wrong. */
  static FaultScript parsed(String line, Given given) {
    try {
      return FaultGrammar.parse(line, given);
    } catch (FaultSyntaxException impossible) {
      throw new AssertionError("made only of a command that could be read", impossible);
    }
  }

  /**
   * Columns from a scalar's mark to a character of its text; 0 when the file has it otherwise.
   *
   * @param offset of the character in the text
   */
  static int column(Node node, int offset) {
    if (!(node instanceof ScalarNode scalar)) {
      return 0;
    }
    int quotes = scalar.getScalarStyle() == ScalarStyle.PLAIN ? 0 : 1;
    int width =
        scalar.getEndMark().map(mark -> mark.getIndex()).orElse(0)
            - scalar.getStartMark().map(mark -> mark.getIndex()).orElse(0);
    return width == scalar.getValue().length() + 2 * quotes ? quotes + offset : 0;
  }
}
