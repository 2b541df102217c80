package dev.skew.runs.page;

import com.samskivert.mustache.Mustache;
import dev.skew.kernel.text.BundledText;
import dev.skew.kernel.text.Opening;
import java.io.StringReader;
import java.util.Map;

/** Renders HTML from Mustache templates, which escape all values. */
public final class HtmlPage {

  private HtmlPage() {}

  /** A self-contained report: the common head and styles, then a template within {@code main}. */
  public static String report(String title, Class<?> owner, String template, Object values) {
    return render(HtmlPage.class, "head.mustache", Map.of("title", title))
        + render(owner, template, values);
  }

  /** The section that says what to do, as escaped HTML. It is blank if there is no action. */
  public static String actions(Opening opening) {
    return render(
        HtmlPage.class,
        "actions.mustache",
        Map.of("heading", Opening.HEADING, "actions", opening.actions()));
  }

  /** Renders a template. It and its partials are resources in the package of {@code owner}. */
  public static String render(Class<?> owner, String template, Object values) {
    return Mustache.compiler()
        .withEscaper(HtmlPage::escaped)
        .withLoader(partial -> new StringReader(BundledText.read(owner, partial)))
        .compile(BundledText.read(owner, template))
        .execute(values);
  }

  /** Escapes text for an element or a double-quoted attribute. */
  public static String escaped(String text) {
    return text.replace("&", "&amp;")
        .replace("<", "&lt;")
        .replace(">", "&gt;")
        .replace("\"", "&quot;");
  }
}
