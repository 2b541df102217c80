package dev.skew.rehearse.review;

import com.samskivert.mustache.Mustache;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.Reader;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Objects;

/** Renders HTML from Mustache templates, which escape all values. */
public final class HtmlPage {

  private HtmlPage() {}

  /** A self-contained report: the common head and styles, then a template within {@code main}. */
  public static String report(String title, Class<?> owner, String template, Object values) {
    return render(HtmlPage.class, "head.mustache", Map.of("title", title))
        + render(owner, template, values);
  }

  /** Renders a template. It and its partials are resources in the package of {@code owner}. */
  public static String render(Class<?> owner, String template, Object values) {
    try (Reader source = open(owner, template)) {
      return Mustache.compiler()
          .withEscaper(HtmlPage::escaped)
          .withLoader(partial -> open(owner, partial))
          .compile(source)
          .execute(values);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Text that means itself, in an element or in an attribute. */
  public static String escaped(String text) {
    return text.replace("&", "&amp;")
        .replace("<", "&lt;")
        .replace(">", "&gt;")
        .replace("\"", "&quot;");
  }

  private static Reader open(Class<?> owner, String file) {
    return new InputStreamReader(
        Objects.requireNonNull(owner.getResourceAsStream(file), file), StandardCharsets.UTF_8);
  }
}
