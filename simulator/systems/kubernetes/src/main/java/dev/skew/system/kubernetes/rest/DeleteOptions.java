package dev.skew.system.kubernetes.rest;

import dev.skew.kernel.text.YamlData;
import dev.skew.rehearse.shell.RemoteApi.Request;
import dev.skew.system.kubernetes.api.Trees;
import java.util.List;
import java.util.Objects;
import java.util.OptionalInt;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The options of a deletion or an eviction. Those in the body override the parameters. */
record DeleteOptions(Object body, Request request) {

  /** The UID and the resource version that the object must have. */
  @Nullable Object preconditions() {
    return Trees.get(body, "preconditions");
  }

  boolean orphansDependents() {
    return option("propagationPolicy").equals("Orphan")
        || option("orphanDependents").equalsIgnoreCase("true");
  }

  /** Returns empty if the pod's own grace period applies. */
  OptionalInt graceSeconds() {
    String seconds = option("gracePeriodSeconds");
    return seconds.matches("\\d{1,9}")
        ? OptionalInt.of(Integer.parseInt(seconds))
        : OptionalInt.empty();
  }

  /** Whether the body asks for a dry run. {@link WriteOptions} reads the parameter. */
  boolean isDryRun() {
    Object given = Trees.get(body, "dryRun");
    Stream<?> stages = given instanceof List<?> list ? list.stream() : Stream.ofNullable(given);
    OptionErrors errors = new OptionErrors("DeleteOptions");
    return stages
        .filter(stage -> stage != YamlData.Null.VALUE)
        .anyMatch(stage -> WriteOptions.isDryRun(stage.toString(), errors));
  }

  private String option(String name) {
    return Objects.toString(Trees.get(body, name), request.parameter(name));
  }
}
