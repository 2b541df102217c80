package dev.skew.rehearse.handbook;

import dev.skew.kernel.text.BundledText;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The operations pages by name. The index is the page that links to all others, and says which of
 * them an alert is about.
 */
public final class Handbook {

  /** The index's own file, which shows itself where folders are browsed. */
  private static final String INDEX = "README";

  private static final Pattern LINK = Pattern.compile("]\\(([a-z-]+)\\.md");

  /** From which run a page's answers are: for its test, and for nobody who is in a drill. */
  private static final Pattern SOURCE_OF_ANSWERS =
      Pattern.compile("\\n\\*[^\\n]*`skew shell --scenario [^\\n]*`\\*\\n");

  private final Page index;
  private final Map<String, Page> pages = new LinkedHashMap<>();

  private Handbook() {
    index = page(INDEX);
    Matcher link = LINK.matcher(index.markdown());
    while (link.find()) {
      pages.computeIfAbsent(link.group(1), Handbook::page);
    }
  }

  /**
   * A page.
   *
   * @param name as in its address, in kebab-case
   * @param title its first heading
   */
  public record Page(String name, String title, String markdown) {}

  /** Reads all pages. */
  public static Handbook read() {
    return new Handbook();
  }

  public Page index() {
    return index;
  }

  /** All but the index, in its order. */
  public List<Page> pages() {
    return List.copyOf(pages.values());
  }

  public Optional<Page> find(String name) {
    return Optional.ofNullable(pages.get(name));
  }

  /** The page to which the index sends whoever was paged by an alert. */
  public Optional<Page> onAlert(String alert) {
    return index
        .markdown()
        .lines()
        .filter(line -> line.contains("`" + alert + "`"))
        .map(LINK::matcher)
        .filter(Matcher::find)
        .map(link -> pages.get(link.group(1)))
        .findFirst();
  }

  private static Page page(String name) {
    String text = BundledText.read(Handbook.class, "/operations/" + name + ".md");
    String markdown = SOURCE_OF_ANSWERS.matcher(text).replaceAll("");
    String title = markdown.lines().findFirst().orElse("").replaceFirst("^# ", "");
    return new Page(name, title, markdown);
  }
}
