package dev.skew.serve.http;

import dev.skew.rehearse.handbook.Handbook;
import dev.skew.rehearse.handbook.Handbook.Page;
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

/** A page for people on call, for a browser: it needs nothing from elsewhere, not even a script. */
final class OperationsHtml {

  private static final List<Extension> TABLES = List.of(TablesExtension.create());
  private static final Parser PARSER = Parser.builder().extensions(TABLES).build();
  private static final HtmlRenderer RENDERER =
      HtmlRenderer.builder()
          .extensions(TABLES)
          .escapeHtml(true)
          .attributeProviderFactory(context -> OperationsHtml::attributes)
          .build();

  /** What is typed; blocks of other languages are there to be read. */
  private static final Set<String> TYPED = Set.of("console", "sql", "promql");

  private OperationsHtml() {}

  /**
   * Draws a page.
   *
   * @param folder of the pages, seen from the page's own address
   */
  static String of(Handbook handbook, Page page, String folder) {
    Node document = PARSER.parse(page.markdown());
    document.accept(new Links(folder));
    StringBuilder html =
        new StringBuilder("<!doctype html><html lang=\"en\"><meta charset=\"utf-8\">");
    html.append("<title>").append(DocsPage.escaped(page.title())).append("</title>");
    html.append("<meta name=\"viewport\" content=\"width=device-width\"><style>")
        .append(DocsPage.style("operations.css"))
        .append("</style>\n<body class=\"")
        .append(page.name())
        .append("\">\n<nav>");
    link(html, handbook.index(), page, folder, "Index");
    handbook.pages().forEach(each -> link(html, each, page, folder, label(each)));
    return html.append("</nav>\n<main>\n")
        .append(RENDERER.render(document))
        .append("</main></html>\n")
        .toString();
  }

  private static void link(StringBuilder html, Page to, Page from, String folder, String label) {
    html.append("<a href=\"").append(folder).append(to.name()).append('"');
    html.append(to.equals(from) ? " aria-current=\"page\">" : ">").append(label).append("</a>");
  }

  private static String label(Page page) {
    String words = page.name().replace('-', ' ');
    return words.substring(0, 1).toUpperCase(Locale.ROOT) + words.substring(1);
  }

  private static void attributes(Node node, String tag, Map<String, String> attributes) {
    if (node instanceof Heading) {
      attributes.put("id", anchor(node));
    } else if (node instanceof FencedCodeBlock block && tag.equals("pre")) {
      attributes.put("class", TYPED.contains(block.getInfo()) ? "type" : "read");
    }
  }

  /** As GitHub makes them, so that one link works in both places. */
  private static String anchor(Node heading) {
    return TextContentRenderer.builder()
        .build()
        .render(heading)
        .strip()
        .toLowerCase(Locale.ROOT)
        .replaceAll("[^\\p{Alnum} -]", "")
        .replace(' ', '-');
  }

  /** Leads to other pages without their ending, and to no document that the server has not got. */
  private static final class Links extends AbstractVisitor {

    private final String folder;

    Links(String folder) {
      this.folder = folder;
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
        link.setDestination(folder + target.replaceFirst("\\.md(?=#|$)", ""));
      }
    }
  }
}
