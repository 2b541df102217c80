package dev.skew.serve.http.content;

import dev.skew.rehearse.handbook.Handbook;
import dev.skew.rehearse.handbook.Handbook.Page;
import dev.skew.runs.document.HtmlTemplates;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import org.commonmark.Extension;
import org.commonmark.ext.gfm.tables.TablesExtension;
import org.commonmark.node.AbstractVisitor;
import org.commonmark.node.FencedCodeBlock;
import org.commonmark.node.Heading;
import org.commonmark.node.Link;
import org.commonmark.node.Node;
import org.commonmark.parser.Parser;
import org.commonmark.renderer.html.HtmlRenderer;
import org.commonmark.renderer.text.TextContentRenderer;

/** Renders a page of the documentation as self-contained HTML without scripts. */
final class OperationsHtml {

  private static final List<Extension> TABLES = List.of(TablesExtension.create());
  private static final Parser PARSER = Parser.builder().extensions(TABLES).build();
  private static final HtmlRenderer RENDERER =
      HtmlRenderer.builder()
          .extensions(TABLES)
          .escapeHtml(true)
          .attributeProviderFactory(context -> OperationsHtml::attributes)
          .build();

  /** The languages of code blocks that contain commands to type. */
  private static final Set<String> COMMAND_LANGUAGES = Set.of("console", "sql", "promql");

  private OperationsHtml() {}

  /**
   * @param basePath the path of the pages relative to this page's URL
   */
  static String of(Handbook handbook, Page page, String basePath) {
    List<Tab> tabs = new ArrayList<>();
    tabs.add(new Tab(handbook.index().name(), "Index", handbook.index().equals(page)));
    handbook
        .pages()
        .forEach(each -> tabs.add(new Tab(each.name(), label(each), each.equals(page))));
    return of(page, tabs, basePath);
  }

  static String of(Page page, List<Tab> tabs, String basePath) {
    Node document = PARSER.parse(page.markdown());
    document.accept(new LinkRewriter(basePath));
    return HtmlTemplates.render(
        OperationsHtml.class,
        "operations.mustache",
        Map.of("page", page, "folder", basePath, "tabs", tabs, "html", RENDERER.render(document)));
  }

  /** A link in the navigation bar. */
  record Tab(String name, String label, boolean isCurrent) {}

  private static String label(Page page) {
    String words = page.name().replace('-', ' ');
    return words.substring(0, 1).toUpperCase(Locale.ROOT) + words.substring(1);
  }

  private static void attributes(Node node, String tag, Map<String, String> attributes) {
    if (node instanceof Heading) {
      attributes.put("id", anchor(node));
    } else if (node instanceof FencedCodeBlock block && tag.equals("pre")) {
      attributes.put("class", COMMAND_LANGUAGES.contains(block.getInfo()) ? "type" : "read");
    }
  }

  /** Matches GitHub's anchors, so that links work in both places. */
  private static String anchor(Node heading) {
    return TextContentRenderer.builder()
        .build()
        .render(heading)
        .strip()
        .toLowerCase(Locale.ROOT)
        .replaceAll("[^\\p{Alnum} -]", "")
        .replace(' ', '-');
  }

  /**
   * Removes the extension from page links, and unlinks documents that the server does not serve.
   */
  private static final class LinkRewriter extends AbstractVisitor {

    private final String basePath;

    LinkRewriter(String basePath) {
      this.basePath = basePath;
    }

    @Override
    public void visit(Link link) {
      String target = link.getDestination();
      if (target.startsWith("../")) {
        while (link.getFirstChild() != null) {
          link.insertBefore(link.getFirstChild());
        }
        link.unlink();
      } else if (!target.startsWith("#")) {
        link.setDestination(basePath + target.replaceFirst("\\.md(?=#|$)", ""));
      }
    }
  }
}
