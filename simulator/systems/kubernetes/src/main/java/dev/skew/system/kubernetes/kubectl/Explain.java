package dev.skew.system.kubernetes.kubectl;

import dev.skew.kernel.text.Suggestions;
import dev.skew.rehearse.shell.Options;
import dev.skew.rehearse.shell.Turn;
import java.util.List;

/** {@code kubectl explain}. */
final class Explain {

  static final Options OPTIONS =
      Request.GLOBAL.flags("--recursive").unsupported("--api-version -o --output");

  private Explain() {}

  static Turn run(Request request, List<String> words) {
    if (words.size() != 1) {
      throw KubectlException.error(
          "name one type or field, such as deployment.spec.replicas; kubectl api-resources lists the types");
    }
    List<String> path = List.of(words.get(0).split("\\.", -1));
    Kind kind = Kind.named(path.get(0), List.of(Kind.values()));
    FieldDoc field = FieldDoc.of(kind);
    for (String name : path.subList(1, path.size())) {
      field = child(field, name);
    }

    StringBuilder text = new StringBuilder(heading(kind));
    if (path.size() > 1) {
      text.append("FIELD: %s %s\n\n".formatted(field.name(), type(field)));
    }
    text.append("DESCRIPTION:\n");
    text.append((field.description().isEmpty() ? "<empty>" : field.description()).indent(4));
    if (!field.fields().isEmpty()) {
      text.append("\nFIELDS:\n").append(fields(field, request.args().has("--recursive")));
    }
    return Turn.print(text.toString());
  }

  private static FieldDoc child(FieldDoc parent, String name) {
    List<FieldDoc> fields = parent.fields();
    List<String> names = fields.stream().map(FieldDoc::name).toList();
    if (!names.contains(name)) {
      throw KubectlException.error(
          "field \""
              + name
              + "\" does not exist"
              + (names.isEmpty() ? "" : Suggestions.hint(name, names)));
    }
    return fields.get(names.indexOf(name));
  }

  private static String heading(Kind kind) {
    String group = kind.group().isEmpty() ? "" : "GROUP:      " + kind.group() + "\n";
    String version = kind.apiVersion().substring(kind.apiVersion().indexOf('/') + 1);
    return group + "KIND:       %s\nVERSION:    %s\n\n".formatted(kind.title(), version);
  }

  private static String fields(FieldDoc parent, boolean isRecursive) {
    StringBuilder text = new StringBuilder();
    for (FieldDoc field : parent.fields()) {
      text.append(field.name()).append('\t').append(type(field)).append('\n');
      text.append(isRecursive ? fields(field, true) : field.description().indent(2));
    }
    return text.toString().indent(2);
  }

  private static String type(FieldDoc field) {
    return switch (field.shape()) {
      case SINGLE -> "<" + field.type() + ">";
      case LIST -> "<[]" + field.type() + ">";
      case MAP -> "<map[string]" + field.type() + ">";
    };
  }
}
