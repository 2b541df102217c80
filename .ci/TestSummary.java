import java.io.File;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import javax.xml.parsers.DocumentBuilder;
import javax.xml.parsers.DocumentBuilderFactory;
import org.w3c.dom.Element;
import org.w3c.dom.NodeList;

/** Prints the skipped tests and the slowest classes of the given Surefire reports. */
@SuppressWarnings("DefaultPackage") // launched as a source file
final class TestSummary {

  private static final int SLOWEST = 15;

  public static void main(String[] reports) throws Exception {
    DocumentBuilder parser = DocumentBuilderFactory.newInstance().newDocumentBuilder();
    List<Element> suites = new ArrayList<>();
    for (String report : reports) {
      suites.add(parser.parse(new File(report)).getDocumentElement());
    }
    printSkipped(suites);
    printSlowest(suites);
  }

  private static void printSkipped(List<Element> suites) {
    int count = 0;
    for (Element suite : suites) {
      NodeList skips = suite.getElementsByTagName("skipped");
      for (int i = 0; i < skips.getLength(); i++) {
        Element skip = (Element) skips.item(i);
        Element test = (Element) skip.getParentNode();
        System.out.printf(
            "skipped: %s#%s: %s%n",
            test.getAttribute("classname"), test.getAttribute("name"), reason(skip));
        count++;
      }
    }
    System.out.printf("%d skipped tests in %d reports%n", count, suites.size());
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

  private static void printSlowest(List<Element> suites) {
    System.out.printf("%n=== slowest test classes (wall time; classes run concurrently)%n");
    suites.stream()
        .sorted(Comparator.comparingDouble(TestSummary::seconds).reversed())
        .limit(SLOWEST)
        .forEach(
            suite ->
                System.out.printf("%7.1f s  %s%n", seconds(suite), suite.getAttribute("name")));
  }

  private static double seconds(Element suite) {
    return Double.parseDouble(suite.getAttribute("time"));
  }
}
