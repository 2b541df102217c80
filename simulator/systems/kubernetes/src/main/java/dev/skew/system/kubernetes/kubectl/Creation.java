package dev.skew.system.kubernetes.kubectl;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.skew.kernel.text.InvalidDataException;
import dev.skew.rehearse.shell.Arguments;
import dev.skew.rehearse.shell.Options;
import dev.skew.rehearse.shell.Turn;
import dev.skew.system.kubernetes.api.ApiException;
import dev.skew.system.kubernetes.api.ApiObject;
import dev.skew.system.kubernetes.api.Autoscaler;
import dev.skew.system.kubernetes.api.Manifest;
import dev.skew.system.kubernetes.api.ObjectKey;
import dev.skew.system.kubernetes.api.ObjectKind;
import dev.skew.system.kubernetes.api.StatusReason;
import dev.skew.system.kubernetes.api.Trees;
import dev.skew.system.kubernetes.fault.Configurations;
import dev.skew.system.kubernetes.fault.KubeAction;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The commands that take or generate whole manifests: apply, replace, create and autoscale. */
record Creation(ApiClient client) {

  static final Options APPLY =
      ManifestSource.OPTIONS
          .optionalValues("--validate")
          .flags("--wait", "--save-config")
          .unsupported("--prune --server-side --force --force-conflicts --overwrite");
  static final Options CREATE =
      APPLY
          .values("--from", "--from-literal", "--from-file", "--type")
          .unsupported("--image --from-env-file");
  static final Options AUTOSCALE =
      ApiClient.OPTIONS.values("--min", "--max", "--cpu-percent", "--cpu", "--memory", "--name");

  private static final List<String> TYPES =
      List.of("job", "configmap", "cm", "secret", "namespace", "ns");

  /**
   * @param command {@code apply}, {@code create} or {@code replace}
   */
  Turn fromFiles(String command, List<String> words) {
    return Request.each(ManifestSource.read(request(), words), source -> fromFile(command, source));
  }

  private Turn fromFile(String command, ManifestSource source) {
    KubeAction.Apply apply = source.action(client);
    ApiObject<?> live =
        client.cluster().store().find(apply.key(client.cluster().settings())).orElse(null);
    try {
      if (command.equals("replace")) {
        Map<String, Object> patch = Trees.with(apply.configuration(), List.of("$patch"), "replace");
        return client.patch(apply.target(client.cluster()), patch, "replaced", "replaced");
      }
      return live == null || command.equals("create")
          ? create(apply, "created")
          : update(apply, live);
    } catch (InvalidDataException e) {
      throw source.invalid(e);
    } catch (ApiException e) {
      throw new KubectlException(source.refusal(actionOf(command, live), e));
    }
  }

  private static String actionOf(String command, @Nullable ApiObject<?> live) {
    if (command.equals("replace")) {
      return "replacing";
    }
    return live == null || command.equals("create") ? "creating" : "applying";
  }

  private Turn update(KubeAction.Apply apply, ApiObject<?> live) {
    Manifest result = apply.result(client.cluster());
    List<String> path = Configurations.LAST_APPLIED_PATH;
    boolean isUnchanged =
        result.with(path, null).equals(live.manifest().with(path, null))
            && Configurations.last(live, client.cluster().settings()).equals(apply.configuration());
    return isUnchanged
        ? Turn.print(client.report(result, "unchanged"))
        : client.perform(apply, client.report(result, "configured"));
  }

  private Turn create(KubeAction.Apply apply, String verb) {
    Manifest manifest =
        Manifest.read(apply.configuration(), apply.key(client.cluster().settings()).namespace());
    if (client.isClientOnly()) {
      boolean hasNamespace =
          request().args().has("-n")
              || Trees.get(apply.configuration(), "metadata", "namespace") != null;
      return Turn.print(
          client.report(
              hasNamespace ? manifest : manifest.with(List.of("metadata", "namespace"), null),
              verb));
    }
    client.cluster().api().checkCreate(manifest);
    return client.perform(apply, client.report(manifest, verb));
  }

  Turn create(List<String> words) {
    if (request().args().has("-f") || words.isEmpty()) {
      return fromFiles("create", words);
    }
    String type =
        Request.subcommand(
            "create",
            words,
            TYPES,
            "deploy(ment)?|cronjob|cj|service(account)?|svc|sa|(resource)?quota|pdb|poddisruptionbudget|ingress|token|\\w*role\\w*|priorityclass");
    if (type.equals("secret") && (words.size() < 2 || !words.get(1).equals("generic"))) {
      throw KubectlException.error(
          "only kubectl create secret generic is supported in the simulation");
    }
    List<String> names = words.subList(type.equals("secret") ? 2 : 1, words.size());
    if (names.size() != 1) {
      throw KubectlException.error("exactly one NAME is required, got " + names.size());
    }
    ObjectKey key =
        new ObjectKey(ObjectKind.named(type).orElseThrow(), request().namespace(), names.get(0));
    try {
      return switch (key.kind()) {
        case JOB -> job(key.name());
        case NAMESPACE -> generate(key, Map.of(), "created");
        default ->
            generate(
                key,
                Resource.map("data", data(key.kind()), "type", request().args().value("--type")),
                "created");
      };
    } catch (ApiException e) {
      throw e.reason() == StatusReason.Invalid
          ? e
          : KubectlException.error(
              "failed to create " + key.kind().singular() + ": " + e.getMessage());
    }
  }

  private Turn generate(ObjectKey key, Map<String, Object> fields, String verb) {
    Map<String, Object> tree =
        Trees.map(
            "apiVersion",
            key.kind().apiVersion(),
            "kind",
            key.kind().title(),
            "metadata",
            Trees.map("name", key.name()));
    tree.putAll(fields);
    try {
      return create(new KubeAction.Apply(tree, client.address(key).namespace()), verb);
    } catch (InvalidDataException e) {
      throw ApiException.invalid(key, e);
    }
  }

  private Turn job(String name) {
    String source =
        request()
            .args()
            .value("--from")
            .orElseThrow(
                () ->
                    KubectlException.error(
                        "--from=cronjob/NAME is required; apply a manifest for any other job"));
    ObjectKey cronJob = client.address(request().targets(List.of(source)).get(0));
    KubeAction.Trigger trigger = ApiClient.action(() -> new KubeAction.Trigger(cronJob, name));
    try {
      String success = client.report(trigger.result(client.cluster()), "created");
      return client.isClientOnly() ? Turn.print(success) : client.perform(trigger, success);
    } catch (InvalidDataException e) {
      throw ApiException.invalid(cronJob.sibling(ObjectKind.JOB, name), e);
    }
  }

  private Map<String, Object> data(ObjectKind kind) {
    Map<String, Object> data = new TreeMap<>();
    for (Arguments.Given given : request().args().inOrder()) {
      boolean isFile = given.name().equals("--from-file");
      if (!isFile && !given.name().equals("--from-literal")) {
        continue;
      }
      String[] parts = given.value().split("=", 2);
      String key = parts.length > 1 ? parts[0] : parts[0].substring(parts[0].lastIndexOf('/') + 1);
      if (!key.matches("[\\w.-]{1,253}") || (!isFile && parts.length < 2)) {
        throw KubectlException.error("invalid source " + given.value() + ", expected key=value");
      }
      String text = isFile ? request().read(parts[parts.length - 1]) : parts[1];
      if (data.put(
              key,
              kind == ObjectKind.SECRET
                  ? Base64.getEncoder().encodeToString(text.getBytes(UTF_8))
                  : text)
          != null) {
        throw KubectlException.error(
            "cannot add key \"" + key + "\", another key by that name already exists");
      }
    }
    return data;
  }

  Turn autoscale(List<String> words) {
    Arguments args = request().args();
    if (!args.has("--max")) {
      throw KubectlException.error("required flag(s) \"max\" not set");
    }
    List<Object> metrics = new ArrayList<>();
    args.value("--cpu")
        .or(() -> args.value("--cpu-percent").map(each -> each + "%"))
        .ifPresent(target -> metrics.add(metric("cpu", target)));
    args.value("--memory").ifPresent(target -> metrics.add(metric("memory", target)));
    return Request.each(
        request().targets(words),
        target -> {
          Map<String, Object> spec =
              Resource.map(
                  "scaleTargetRef",
                      Trees.map(
                          "apiVersion",
                          target.kind().apiVersion(),
                          "kind",
                          target.kind().title(),
                          "name",
                          target.name()),
                  "minReplicas", args.value("--min").map(Creation::number),
                  "maxReplicas", number(args.value("--max", "")),
                  "metrics", metrics);
          return generate(
              new ObjectKey(
                  ObjectKind.AUTOSCALER, target.namespace(), args.value("--name", target.name())),
              Map.of("spec", spec),
              "autoscaled");
        });
  }

  private static Object metric(String resource, String target) {
    if (!target.endsWith("%")) {
      throw KubectlException.unsupported("a target that is not a percentage");
    }
    return Autoscaler.utilizationMetric(resource, number(target.substring(0, target.length() - 1)));
  }

  /** Other text is left for the validation of the manifest. */
  private static Object number(String text) {
    return text.matches("\\d{1,9}") ? (Object) Long.valueOf(text) : text;
  }

  private Request request() {
    return client.request();
  }
}
