package dev.skew.system.kubernetes.api;

import dev.skew.kernel.SimTime;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The specification of a container.
 *
 * @param requests an omitted request equals its limit
 * @param ports the numbers, by name or else by number
 * @param variables the variables, in the order in which they apply
 * @param preStopNanos how long its {@code preStop} hook sleeps
 */
public record Container(
    String name,
    String image,
    Resources requests,
    Resources limits,
    Map<String, String> ports,
    List<Variable> variables,
    Optional<Probe> startupProbe,
    Optional<Probe> readinessProbe,
    Optional<Probe> livenessProbe,
    long preStopNanos) {
  private static final Pattern IMAGE = Pattern.compile("[\\w./:@+-]{1,255}");
  private static final Pattern SLEEP = Pattern.compile("\\bsleep ([0-9]{1,5})\\b");

  /**
   * One environment variable, or all keys of a source.
   *
   * @param name the variable's name, or the prefix for all keys of a source
   * @param value the value itself; with a source, the key, or empty for all keys
   */
  public record Variable(String name, String value, Optional<Reference> source) {}

  /** Another object in the namespace of the pod. */
  public record Reference(ObjectKind kind, String name, boolean isOptional) {
    static Optional<Reference> read(Fields field, ObjectKind kind, String nameKey) {
      return field.ifPresent(
          each -> new Reference(kind, each.at(nameKey).name(), each.at("optional").flag()));
    }
  }

  static Container read(Fields container) {
    Fields image = container.at("image").required();
    if (!IMAGE.matcher(image.text()).matches()) {
      throw image.expected("an image such as registry.example/web:v1.2.0");
    }
    Resources limits = Resources.read(container.at("resources", "limits"));
    Map<String, String> ports = new TreeMap<>();
    for (Fields port : container.at("ports").items()) {
      String number = Integer.toString(port.at("containerPort").required().count(1, 65_535));
      ports.put(port.at("name").ifPresent(Fields::text).orElse(number), number);
    }
    return new Container(
        container.at("name").name(),
        image.text(),
        requests(container.at("resources", "requests"), limits),
        limits,
        Collections.unmodifiableMap(ports),
        Stream.concat(
                container.at("envFrom").items().stream().map(Container::allKeys),
                container.at("env").items().stream().map(Container::variable))
            .toList(),
        container.at("startupProbe").ifPresent(Probe::read),
        container.at("readinessProbe").ifPresent(Probe::read),
        container.at("livenessProbe").ifPresent(Probe::read),
        preStopNanos(container.at("lifecycle", "preStop")));
  }

  private static Resources requests(Fields amounts, Resources limits) {
    Resources given = Resources.read(amounts);
    if (limits.milliCpu() > 0 && given.milliCpu() > limits.milliCpu()) {
      throw amounts
          .at("cpu")
          .invalid("must be less than or equal to cpu limit of " + Quantity.cpu(limits.milliCpu()));
    }
    if (limits.memoryBytes() > 0 && given.memoryBytes() > limits.memoryBytes()) {
      throw amounts
          .at("memory")
          .invalid(
              "must be less than or equal to memory limit of "
                  + Quantity.bytes(limits.memoryBytes()));
    }
    return new Resources(
        amounts.at("cpu").isPresent() ? given.milliCpu() : limits.milliCpu(),
        amounts.at("memory").isPresent() ? given.memoryBytes() : limits.memoryBytes());
  }

  private static Variable allKeys(Fields from) {
    Optional<Reference> source =
        Reference.read(from.at("configMapRef"), ObjectKind.CONFIG_MAP, "name")
            .or(() -> Reference.read(from.at("secretRef"), ObjectKind.SECRET, "name"));
    if (source.isEmpty()) {
      throw from.invalid("must have configMapRef or secretRef");
    }
    return new Variable(from.at("prefix").text(), "", source);
  }

  private static Variable variable(Fields variable) {
    String name = variable.at("name").required().text();
    if (variable.at("valueFrom").isPresent() && !variable.at("value").text().isEmpty()) {
      throw variable.at("valueFrom").invalid("may not be specified when `value` is not empty");
    }
    Fields secret = variable.at("valueFrom", "secretKeyRef");
    Fields from = secret.isPresent() ? secret : variable.at("valueFrom", "configMapKeyRef");
    Optional<Reference> source =
        Reference.read(
            from, secret.isPresent() ? ObjectKind.SECRET : ObjectKind.CONFIG_MAP, "name");
    return new Variable(
        name, (from.isPresent() ? from.at("key").required() : variable.at("value")).text(), source);
  }

  static long preStopNanos(Fields hook) {
    Matcher sleep = SLEEP.matcher(String.join(" ", hook.at("exec", "command").list(Fields::text)));
    return sleep.find()
        ? Long.parseLong(sleep.group(1)) * SimTime.SECOND
        : hook.at("sleep", "seconds").nanos(0);
  }

  public List<Probe> probes() {
    return Stream.of(startupProbe, readinessProbe, livenessProbe)
        .flatMap(Optional::stream)
        .toList();
  }

  /** The number of a port that is given by name or by number. */
  public String portNumber(String port) {
    return ports.getOrDefault(port, port);
  }

  /**
   * The number of a port that is given by name or by number; empty for a name that it does not
   * declare.
   */
  public Optional<Integer> findPort(String port) {
    return Optional.of(portNumber(port))
        .filter(each -> each.matches("[0-9]{1,5}"))
        .map(Integer::valueOf);
  }

  /** The first port that it declares or probes, or else the usual one. */
  public int mainPort() {
    return Stream.concat(ports.values().stream(), probes().stream().map(Probe::port))
        .flatMap(each -> findPort(each).stream())
        .findFirst()
        .orElse(8080);
  }

  /**
   * The last part of the image's repository: {@code web} for {@code registry.example/shop/web:v1}.
   */
  public String program() {
    int start = image.lastIndexOf('/') + 1;
    int end = start;
    while (end < image.length() && image.charAt(end) != ':' && image.charAt(end) != '@') {
      end++;
    }
    return image.substring(start, end);
  }

  /** The tag or digest of the image. */
  public String tag() {
    int end = image.lastIndexOf('/') + 1 + program().length();
    return end == image.length() ? "latest" : image.substring(end + 1);
  }

  public String imageWithTag(String other) {
    return image.substring(0, image.lastIndexOf('/') + 1) + program() + ":" + other;
  }
}
