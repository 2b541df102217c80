import java.io.File;
import javax.xml.parsers.DocumentBuilder;
import javax.xml.parsers.DocumentBuilderFactory;
import org.w3c.dom.Element;
import org.w3c.dom.NodeList;

/** Prints each skipped test in the given Surefire reports, with its reason. */
@SuppressWarnings("DefaultPackage") // launched as a source file
final class SkippedTests {

  public static void main(String[] reports) throws Exception {
    DocumentBuilder parser = DocumentBuilderFactory.newInstance().newDocumentBuilder();
    int count = 0;
    for (String report : reports) {
      NodeList skips = parser.parse(new File(report)).getElementsByTagName("skipped");
      for (int i = 0; i < skips.getLength(); i++) {
        Element skip = (Element) skips.item(i);
        Element test = (Element) skip.getParentNode();
        System.out.printf(
            "skipped: %s#%s: %s%n",
            test.getAttribute("classname"), test.getAttribute("name"), reason(skip));
        count++;
      }
    }
    System.out.printf("%d skipped tests in %d reports%n", count, reports.length);
  }

  /** A disabled test has a message; a failed assumption has a stack trace. */
  private static String reason(Element skip) {
    String text = skip.getAttribute("message") + "\n" + skip.getTextContent();
    return text.strip()
        .lines()
        .findFirst()
        .orElse("no reason given")
        .replaceFirst("^\\S+Exception: (Assumption failed: )?(SKIPPED: )?", "");
  }
}
