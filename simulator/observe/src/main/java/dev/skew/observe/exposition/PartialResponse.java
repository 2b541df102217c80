package dev.skew.observe.exposition;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.List;

/**
 * Recognizes a successful response of the query API that may lack data. Prometheus and Thanos list
 * unreachable stores under {@code warnings}, and VictoriaMetrics sets {@code isPartial}.
 */
public final class PartialResponse {

  public static final String WARNINGS = "warnings";
  public static final String IS_PARTIAL = "isPartial";

  /** These concern the expression. Thanos tells them apart by the same prefixes. */
  private static final List<String> ANNOTATIONS = List.of("PromQL info", "PromQL warning");

  private PartialResponse() {}

  /** Why data may be missing, from two fields of a response; empty if the response is whole. */
  public static List<String> reasons(JsonNode warnings, JsonNode isPartial) {
    List<String> reasons = new ArrayList<>();
    for (JsonNode warning : warnings) {
      if (ANNOTATIONS.stream().noneMatch(warning.asText()::startsWith)) {
        reasons.add(warning.asText());
      }
    }
    if (isPartial.asBoolean()) {
      reasons.add("partial response");
    }
    return reasons;
  }

  /** Why data may be missing from a response; empty if it is whole. */
  public static List<String> reasons(JsonNode response) {
    return reasons(response.path(WARNINGS), response.path(IS_PARTIAL));
  }
}
