package dev.skew.system.kubernetes.kubectl;

import dev.skew.rehearse.shell.Columns;
import dev.skew.rehearse.shell.Options;
import dev.skew.rehearse.shell.Turn;
import java.util.List;

/** The commands that describe kubectl's connection: one context, with all permissions. */
final class Access {

  static final String CONTEXT = "skew";

  /** The name of the session's state, which maps the context to its namespace. */
  static final String STATE = "kubectl-namespace";

  static final Options CONFIG = Request.GLOBAL.flags("--current");

  private Access() {}

  static Turn config(Request request, List<String> words) {
    return switch (String.join(" ", words)) {
      case "current-context" -> Turn.print(CONTEXT);
      case "use-context " + CONTEXT -> Turn.print("Switched to context \"" + CONTEXT + "\".");
      case "set-context", "set-context " + CONTEXT -> setContext(request, words.size() > 1);
      case "get-contexts" ->
          Turn.print(
              Get.table(
                  List.of(
                      List.of("CURRENT", "NAME", "CLUSTER", "AUTHINFO", "NAMESPACE"),
                      List.of("*", CONTEXT, CONTEXT, "oncall", request.contextNamespace())),
                  /* hasHeader= */ true));
      default -> throw KubectlException.unsupported("kubectl config " + String.join(" ", words));
    };
  }

  private static Turn setContext(Request request, boolean isNamed) {
    if (isNamed == request.args().has("--current")) {
      throw KubectlException.error("you must specify either a context name or --current");
    }
    if (!request.namespace().matches("[a-z0-9-]{1,63}")) {
      throw KubectlException.error("invalid namespace \"" + request.namespace() + "\"");
    }
    request.session().state(STATE).put(CONTEXT, request.namespace());
    return Turn.print("Context \"" + CONTEXT + "\" modified.");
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
