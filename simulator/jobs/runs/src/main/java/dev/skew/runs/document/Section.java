package dev.skew.runs.document;

import dev.skew.rehearse.meter.Sentences;
import java.util.Collection;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Blocks under a heading. A writer leaves out a section of which it can show nothing.
 *
 * @param gist a few words, such as a count, that HTML shows beside the title and the link to it
 * @param id the target of links to the section; if empty, it is derived from the title
 */
public record Section(String title, Text gist, String id, Set<Option> options, List<Block> blocks)
    implements Block {

  /** How a section is shown. */
  public enum Option {
    /** HTML and pull request comments hide the content until the reader opens it. */
    FOLDED,
    /** A terminal prints the content without the heading, and does not indent it. */
    UNTITLED_IN_TERMINAL
  }

  public Section {
    options = Set.copyOf(options);
    blocks = blocks.stream().filter(each -> !each.isEmpty()).toList();
  }

  public static Section of(String title, Block... blocks) {
    return of(title, List.of(blocks));
  }

  public static Section of(String title, List<? extends Block> blocks) {
    return new Section(title, Text.EMPTY, "", Set.of(), List.copyOf(blocks));
  }

  public Section then(Block... more) {
    return then(List.of(more));
  }

  public Section then(List<? extends Block> more) {
    return new Section(
        title, gist, id, options, Stream.concat(blocks.stream(), more.stream()).toList());
  }

  /** A copy with a gist such as {@code 3 rules}. */
  public Section counting(Collection<?> entries, String noun) {
    return withGist(Sentences.count(entries.size(), noun));
  }

  public Section withGist(String text) {
    return withGist(Text.of(text));
  }

  public Section withGist(Text text) {
    return new Section(title, text, id, options, blocks);
  }

  public Section withId(String target) {
    return new Section(title, gist, target, options, blocks);
  }

  public Section folded() {
    return with(Option.FOLDED);
  }

  public Section untitledInTerminal() {
    return with(Option.UNTITLED_IN_TERMINAL);
  }

  private Section with(Option option) {
    Set<Option> all = EnumSet.of(option);
    all.addAll(options);
    return new Section(title, gist, id, all, blocks);
  }

  boolean is(Option option) {
    return options.contains(option);
  }

  @Override
  public boolean isEmpty() {
    return blocks.isEmpty();
  }

  @Override
  public <R> R accept(Handler<R> handler) {
    return handler.onSection(this);
  }
}
