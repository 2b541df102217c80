package dev.skew.serve.agent;

import com.fasterxml.jackson.databind.JsonNode;
import dev.skew.kernel.text.JsonText;
import io.modelcontextprotocol.modern.JsonRpc.JSONRPCRequest;
import io.modelcontextprotocol.modern.JsonRpc.JSONRPCResponse;
import io.modelcontextprotocol.modern.McpSchema;
import io.modelcontextprotocol.modern.McpSchema.Implementation;
import io.modelcontextprotocol.modern.McpSchema.MetaKeys;
import io.modelcontextprotocol.spec.ProtocolVersions;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/**
 * Serves clients of the revisions up to 2025-11-25, which begin with a handshake. Since 2026-07-28,
 * each request names its revision in {@code _meta} instead. Tools are listed and called alike in
 * all revisions, so a legacy request only needs that field to become a current one.
 */
final class LegacyRevisions {
  /** The newest first. */
  private static final List<String> REVISIONS =
      List.of(
          ProtocolVersions.MCP_2025_11_25,
          ProtocolVersions.MCP_2025_06_18,
          ProtocolVersions.MCP_2025_03_26,
          ProtocolVersions.MCP_2024_11_05);

  private static final Map<String, Object> CURRENT_META =
      Map.of(
          MetaKeys.PROTOCOL_VERSION,
          McpSchema.LATEST_PROTOCOL_VERSION,
          MetaKeys.CLIENT_CAPABILITIES,
          Map.of());

  private final Implementation identity;
  private final String instructions;

  LegacyRevisions(Implementation identity, String instructions) {
    this.identity = identity;
    this.instructions = instructions;
  }

  /** Answers the methods that 2026-07-28 removed, and passes any other to the current server. */
  JSONRPCResponse answer(JSONRPCRequest request, Function<JSONRPCRequest, JSONRPCResponse> server) {
    JsonNode params = JsonText.mapper().valueToTree(request.params());
    if (params.path("_meta").has(MetaKeys.PROTOCOL_VERSION)) {
      return server.apply(request);
    }
    return switch (request.method()) {
      case "initialize" ->
          JSONRPCResponse.result(request.id(), handshake(params.path("protocolVersion").asText()));
      case "ping" -> JSONRPCResponse.result(request.id(), Map.of());
      default -> server.apply(upgraded(request));
    };
  }

  private Map<String, Object> handshake(String requested) {
    Map<String, Object> result = new LinkedHashMap<>();
    result.put("protocolVersion", REVISIONS.contains(requested) ? requested : REVISIONS.get(0));
    result.put("capabilities", Map.of("tools", Map.of("listChanged", false)));
    result.put("serverInfo", identity);
    result.put("instructions", instructions);
    return result;
  }

  private static JSONRPCRequest upgraded(JSONRPCRequest request) {
    Map<Object, Object> params = new LinkedHashMap<>();
    if (request.params() instanceof Map<?, ?> given) {
      params.putAll(given);
    }
    params.put("_meta", CURRENT_META);
    return new JSONRPCRequest(request.method(), request.id(), params);
  }
}
