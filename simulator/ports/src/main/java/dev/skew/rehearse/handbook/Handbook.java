package dev.skew.rehearse.handbook;

import dev.skew.kernel.text.BundledText;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The operations pages by name. The index links to all other pages and maps alerts to them. */
public final class Handbook {

  /** The index file, named so that repository browsers display it. */
  private static final String INDEX = "README";

  private static final Pattern LINK = Pattern.compile("]\\(([a-z-]+)\\.md");

  /**
   * The line that names the run behind a page's sample output; for tests, and hidden from trainees.
   */
  private static final Pattern SAMPLE_SOURCE =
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
   * A handbook page.
   *
   * @param name the kebab-case name used in its URL
   * @param title its first heading
   */
  public record Page(String name, String title, String markdown) {}

  public static Handbook read() {
    return new Handbook();
  }

  public Page index() {
    return index;
  }

  /** All pages except the index, in index order. */
  public List<Page> pages() {
    return List.copyOf(pages.values());
  }

  public Optional<Page> find(String name) {
    return Optional.ofNullable(pages.get(name));
  }

  /** The page that the index lists for an alert. */
  public Optional<Page> forAlert(String alert) {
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
    String markdown = SAMPLE_SOURCE.matcher(text).replaceAll("");
    String title = markdown.lines().findFirst().orElse("").replaceFirst("^# ", "");
    return new Page(name, title, markdown);
  }
}
