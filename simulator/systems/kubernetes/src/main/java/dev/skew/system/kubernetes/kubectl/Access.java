package dev.skew.system.kubernetes.kubectl;

import dev.skew.rehearse.shell.Columns;
import dev.skew.rehearse.shell.Turn;
import java.util.List;

/** The commands that describe kubectl's connection: one context, with all permissions. */
final class Access {

  static final String CONTEXT = "skew";

  private Access() {}

  static Turn config(View view, List<String> words) {
    return switch (String.join(" ", words)) {
      case "current-context" -> Turn.print(CONTEXT);
      case "use-context " + CONTEXT -> Turn.print("Switched to context \"" + CONTEXT + "\".");
      case "get-contexts" ->
          Turn.print(
              Get.table(
                  List.of(
                      List.of("CURRENT", "NAME", "CLUSTER", "AUTHINFO", "NAMESPACE"),
                      List.of("*", CONTEXT, CONTEXT, "oncall", view.namespace())),
                  true));
      default -> throw KubectlException.unsupported("kubectl config " + String.join(" ", words));
    };
  }

  static Turn auth(List<String> words) {
    if (words.size() < 3 || !words.get(0).equals("can-i")) {
      throw KubectlException.error("only kubectl auth can-i VERB TYPE is supported");
    }
    return Turn.print("yes");
  }

  static Turn resources(View view) {
    Columns table = new Columns("NAME", "SHORTNAMES", "APIVERSION", "NAMESPACED", "KIND");
    for (Kind kind : view.kinds()) {
      table.add(
          kind.plural(),
          kind.shortName(),
          kind.apiVersion(),
          String.valueOf(kind.isNamespaced()),
          kind.title());
    }
    return Turn.print(table.render(5));
  }
}
