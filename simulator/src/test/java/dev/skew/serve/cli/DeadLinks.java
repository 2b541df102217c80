package dev.skew.serve.cli;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.net.URLDecoder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.commonmark.ext.gfm.tables.TablesExtension;
import org.commonmark.parser.Parser;
import org.commonmark.renderer.html.HtmlRenderer;
import org.jsoup.Jsoup;
import org.jsoup.nodes.Element;

/**
 * Finds the relative links and images of Markdown files whose target is not in a directory. For an
 * unpacked archive, run {@code java -cp 'DIR/libexec/lib/*' DeadLinks.java DIR}.
 */
final class DeadLinks {
  private DeadLinks() {}

  public static void main(String[] arguments) throws IOException {
    List<String> dead = in(Path.of(arguments[0]));
    dead.forEach(System.out::println);
    System.exit(dead.isEmpty() ? 0 : 1);
  }

  static List<String> in(Path directory) throws IOException {
    Path root = directory.toRealPath();
    List<String> dead = new ArrayList<>();
    try (Stream<Path> files = Files.walk(root)) {
      for (Path page : files.filter(file -> file.toString().endsWith(".md")).sorted().toList()) {
        for (String link : relativeLinks(Files.readString(page))) {
          String file = link.replaceFirst("[#?].*", "").replace("+", "%2B");
          Path target = page.resolveSibling(URLDecoder.decode(file, UTF_8)).normalize();
          if (!target.startsWith(root) || !Files.exists(target)) {
            dead.add(root.relativize(page) + ": " + link);
          }
        }
      }
    }
    return dead;
  }

  private static List<String> relativeLinks(String markdown) {
    var tables = List.of(TablesExtension.create());
    var document = Parser.builder().extensions(tables).build().parse(markdown);
    String html = HtmlRenderer.builder().extensions(tables).build().render(document);
    return Jsoup.parse(html).select("a[href], img[src]").stream()
        .map(DeadLinks::target)
        .filter(link -> !link.matches("(\\w+:|//).*"))
        .toList();
  }

  private static String target(Element element) {
    return element.attr(element.hasAttr("href") ? "href" : "src");
  }
}
