package dev.skew.setup.read;

import dev.skew.kernel.text.YamlValue;
import dev.skew.rehearse.init.Product;
import dev.skew.rehearse.init.Products;
import java.util.Collection;
import java.util.List;
import java.util.stream.Stream;

/** The little that the choice of files needs to know about the objects in manifests. */
final class Manifests {

  private static final String MOCK =
      "(?i).*(mock|localstack|mailhog|mailpit|maildev|mailcatcher|azurite|emulator|dynamodb-local).*";

  private Manifests() {}

  /** The objects in a document, which can be a list. */
  static Stream<YamlValue> in(YamlValue document) {
    String kind = document.textAt("kind");
    if (document.isList() || (kind.endsWith("List") && document.at("items") != null)) {
      return (document.isList() ? document.items() : document.itemsAt("items"))
          .stream().flatMap(Manifests::in);
    }
    boolean isObject =
        !kind.isEmpty() || (document.at("metadata") != null && document.at("spec") != null);
    return Stream.of(document).filter(each -> isObject && each.at("apiVersion") != null);
  }

  /** The images of an object whose pods keep running. */
  static Stream<String> images(YamlValue object) {
    YamlValue pod = object.textAt("kind").equals("Pod") ? object : object.at("spec", "template");
    return Stream.ofNullable(object.textAt("kind").matches("Job|DaemonSet") ? null : pod)
        .flatMap(each -> each.itemsAt("spec", "containers").stream())
        .map(each -> each.textAt("image"))
        .filter(each -> !each.isEmpty());
  }

  static boolean hasImages(YamlValue object) {
    return images(object).findAny().isPresent();
  }

  /** Whether an object is a workload, or an Argo CD application. */
  static boolean deploys(YamlValue object) {
    return hasImages(object) || object.at("spec", "destination", "namespace") != null;
  }

  /** The names of the workloads that can be the application, as they are in all environments. */
  static List<String> applications(Collection<YamlValue> objects) {
    return objects.stream()
        .filter(each -> images(each).anyMatch(Manifests::isApplication))
        .map(each -> Environments.without(each.textAt("metadata", "name")))
        .distinct()
        .toList();
  }

  static boolean isApplication(String image) {
    return !isMock(image)
        && Products.byImage(image).filter(each -> each.kind() != Product.Kind.PROXY).isEmpty();
  }

  static boolean isMock(String image) {
    return image.matches(MOCK);
  }
}
