package dev.skew.system.kubernetes.kubectl;

import dev.skew.kernel.text.InvalidDataException;
import dev.skew.rehearse.shell.Acts;
import dev.skew.rehearse.shell.Options;
import dev.skew.rehearse.shell.Turn;
import dev.skew.system.kubernetes.api.ApiException;
import dev.skew.system.kubernetes.api.ApiObject;
import dev.skew.system.kubernetes.api.Manifest;
import dev.skew.system.kubernetes.api.ObjectKey;
import dev.skew.system.kubernetes.api.Trees;
import dev.skew.system.kubernetes.cluster.KubernetesCluster;
import dev.skew.system.kubernetes.fault.Configurations;
import dev.skew.system.kubernetes.fault.KubeAction;
import dev.skew.system.kubernetes.fault.KubeAction.Patch;
import dev.skew.system.kubernetes.fault.KubeAction.PatchType;
import dev.skew.world.fault.FaultScript;
import dev.skew.world.fault.FaultSyntaxException;
import dev.skew.world.fault.grammar.ChaosLine;
import dev.skew.world.fault.grammar.FaultGrammar;
import java.util.Map;
import java.util.function.Supplier;

/** Sends the changes of one call to a simulated cluster, as recorded commands. */
record ApiClient(Request request, KubernetesCluster cluster) {

  static final Options OPTIONS =
      Request.GLOBAL
          .optionalValues("--dry-run")
          .values("-o --output", "--field-manager")
          .unsupported("-f --local --subresource");

  ApiClient {
    if (!request.args().value("--dry-run", "").matches("|none|client|server")) {
      throw KubectlException.error("--dry-run must be \"none\", \"server\", or \"client\"");
    }
  }

  boolean isDryRun() {
    return !request.args().value("--dry-run", "none").equals("none");
  }

  /** Whether the call must not depend on the state of the cluster. */
  boolean isClientOnly() {
    return request.args().value("--dry-run", "none").matches("|client");
  }

  String dryRunSuffix() {
    if (isClientOnly()) {
      return " (dry run)";
    }
    return isDryRun() ? " (server dry run)" : "";
  }

  ApiObject<?> object(Resource resource) {
    return cluster
        .api()
        .get(
            resource
                .key()
                .orElseThrow(
                    () -> KubectlException.unsupported("changing " + resource.reference())));
  }

  /** The key of an object in a command, which leaves out the namespace of the scenario. */
  ObjectKey address(ObjectKey key) {
    return new ObjectKey(
        key.kind(),
        key.namespace().equals(cluster.settings().namespace()) ? "" : key.namespace(),
        key.name());
  }

  ObjectKey address(Resource resource) {
    return address(object(resource).key());
  }

  static String reference(ObjectKey key) {
    return Kind.of(key.kind()).qualified() + "/" + key.name();
  }

  /** Builds an action from the arguments of the call, which may be invalid for it. */
  static <A extends KubeAction> A action(Supplier<A> constructor) {
    try {
      return constructor.get();
    } catch (IllegalArgumentException e) {
      throw KubectlException.error(String.valueOf(e.getMessage()));
    }
  }

  /** Performs an action, unless this is a dry run. */
  Turn perform(KubeAction action, String success) {
    action.prepare(cluster);
    return perform(ChaosLine.chaos(action), success);
  }

  Turn perform(ChaosLine line, String success) {
    try {
      FaultScript script = FaultGrammar.parse(line.toString());
      return isDryRun()
          ? Turn.print(success)
          : Acts.of(
              script,
              outcome ->
                  outcome.isDone()
                      ? Turn.print(success)
                      : Turn.fail(1, "error: " + outcome.said()));
    } catch (FaultSyntaxException e) {
      throw KubectlException.error(
          "the simulation cannot record this change: " + e.mistakes().get(0).message());
    }
  }

  /**
   * Changes a manifest. Nothing is recorded if it stays the same.
   *
   * @param verb the verb for the message, such as {@code scaled}
   * @param unchangedVerb empty to print nothing in that case
   */
  Turn write(KubeAction.Write action, String verb, String unchangedVerb) {
    try {
      Manifest result = action.result(cluster);
      return cluster
              .store()
              .find(result.key())
              .filter(live -> live.manifest().equals(result))
              .isPresent()
          ? Turn.print(report(result, unchangedVerb))
          : perform(action, report(result, verb));
    } catch (InvalidDataException e) {
      throw ApiException.invalid(action.object(), e);
    }
  }

  /** Applies a strategic merge patch. */
  Turn patch(ApiObject<?> object, Map<String, Object> patch, String verb, String unchangedVerb) {
    return write(new Patch(address(object.key()), PatchType.STRATEGIC, patch), verb, unchangedVerb);
  }

  /** The message of a change or, with {@code -o}, the resulting manifest. */
  String report(Manifest result, String verb) {
    Map<String, Object> tree = Trees.with(result.tree(), Configurations.LAST_APPLIED_PATH, null);
    String format = request.args().value("-o", "");
    return switch (format) {
      case "" -> verb.isEmpty() ? "" : reference(result.key()) + " " + verb + dryRunSuffix();
      case "name" -> reference(result.key());
      case "yaml" -> "---\n" + Yaml.write(tree);
      case "json" -> Documents.json(tree);
      default -> throw KubectlException.unsupported("-o " + format + " with this command");
    };
  }
}
