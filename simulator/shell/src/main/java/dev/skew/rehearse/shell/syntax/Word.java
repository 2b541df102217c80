package dev.skew.rehearse.shell.syntax;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A word before expansion.
 *
 * @param source the source, as it was typed
 */
public record Word(List<Part> parts, String source) {

  /** A piece of a word. Quoted pieces are neither split nor used as patterns. */
  public sealed interface Part {}

  public record Literal(String text, boolean isQuoted) implements Part {}

  /**
   * {@code $name} or <code>${name[index] operator arguments}</code>.
   *
   * @param prefix {@code #} for the length, {@code !} for indirection or keys, or empty
   * @param operator the operator, such as {@code :-} or {@code ##}; empty for none
   */
  public record Parameter(
      String prefix,
      String name,
      @Nullable Word index,
      String operator,
      List<Word> arguments,
      boolean isQuoted)
      implements Part {

    static Parameter named(String name, boolean isQuoted) {
      return new Parameter("", name, null, "", List.of(), isQuoted);
    }
  }

  /** {@code $(command)}. */
  public record Substitution(Command command, boolean isQuoted) implements Part {}

  /** {@code <(command)}. */
  public record ProcessSubstitution(Command command) implements Part {}

  /** {@code $((expression))}. */
  public record Calculation(Word expression) implements Part {}

  /** A word that expands to exactly this text. */
  public static Word of(String text) {
    return new Word(List.of(new Literal(text, /* isQuoted= */ true)), Escapes.quote(text));
  }

  /** Whether it has no quotes or substitutions. */
  public boolean isPlain() {
    return parts.size() == 1 && parts.get(0) instanceof Literal literal && !literal.isQuoted();
  }

  /** The same word as if it were in double quotes. */
  Word quoted() {
    return new Word(parts.stream().map(Word::quoted).toList(), source);
  }

  private static Part quoted(Part part) {
    if (part instanceof Literal literal) {
      return new Literal(literal.text(), /* isQuoted= */ true);
    }
    if (part instanceof Parameter old) {
      return new Parameter(
          old.prefix(), old.name(), old.index(), old.operator(), old.arguments(), true);
    }
    return part instanceof Substitution old ? new Substitution(old.command(), true) : part;
  }
}
