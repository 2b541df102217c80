package dev.skew.system.kubernetes.kubectl;

import dev.skew.rehearse.shell.Turn;
import dev.skew.system.kubernetes.api.ObjectStore;
import java.util.List;
import java.util.stream.Collectors;

/** {@code kubectl describe}. */
record Describe(Request request) {

  Turn run(List<String> words) {
    List<Resource> found = find(words);
    ObjectStore store = request.view().store();
    Times times = new Times(request.hosts().premises());
    return found.isEmpty()
        ? request.nothingFound()
        : Turn.print(
            found.stream()
                .map(each -> new Descriptions(store, times, new Sheet()).text(each))
                .collect(Collectors.joining("\n\n")));
  }

  /** A name that matches no object is taken as a prefix. */
  private List<Resource> find(List<String> words) {
    Request.Found exact = request.find(words);
    if (exact.isSingle() && exact.resources().isEmpty()) {
      String[] name = String.join("/", words).split("/", 2);
      List<Resource> prefixed =
          request.list(request.kind(name[0])).stream()
              .filter(each -> each.name().startsWith(name[1]))
              .toList();
      if (!name[1].isEmpty() && !prefixed.isEmpty()) {
        return prefixed;
      }
    }
    return exact.all();
  }
}
