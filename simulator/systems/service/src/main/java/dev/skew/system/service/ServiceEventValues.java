package dev.skew.system.service;

import dev.skew.world.fault.FaultScope;
import dev.skew.world.service.CircuitBreaker;
import dev.skew.world.service.ServiceEvent;
import dev.skew.world.service.Status;
import java.util.List;
import java.util.stream.Stream;

/** The values that the fields of the services' trace events can have. */
final class ServiceEventValues {

  private static final List<String> WITHOUT_RESPONSE =
      List.of("timeout", "unreachable", "unresolved");

  private ServiceEventValues() {}

  static List<String> of(String kind, String field, FaultScope scope) {
    if (!kind.startsWith("service-")) {
      return List.of();
    }
    if (field.equals("service")) {
      return ServiceScope.services(scope, any -> true);
    }
    if (field.equals("edge")) {
      return ServiceScope.of(scope).stream()
          .flatMap(services -> services.graph().edges().stream())
          .map(edge -> edge.name().toString())
          .toList();
    }
    return switch (kind + " " + field) {
      case "service-call-refused reason" -> ServiceEvent.CallRefused.REASONS;
      case "service-call-withheld reason" -> ServiceEvent.CallWithheld.REASONS;
      case "service-attempt-ended outcome" ->
          Stream.concat(Stream.of(Status.values()).map(Status::label), WITHOUT_RESPONSE.stream())
              .toList();
      case "service-breaker-changed from", "service-breaker-changed to" ->
          Stream.of(CircuitBreaker.State.values()).map(CircuitBreaker.State::label).toList();
      default -> List.of();
    };
  }
}
