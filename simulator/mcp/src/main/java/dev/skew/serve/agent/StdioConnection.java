package dev.skew.serve.agent;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.modelcontextprotocol.json.McpJsonMapper;
import io.modelcontextprotocol.modern.JsonRpc;
import io.modelcontextprotocol.modern.JsonRpc.JSONRPCMessage;
import io.modelcontextprotocol.modern.JsonRpc.JSONRPCNotification;
import io.modelcontextprotocol.modern.JsonRpc.JSONRPCRequest;
import io.modelcontextprotocol.modern.JsonRpc.JSONRPCResponse;
import io.modelcontextprotocol.modern.JsonRpc.JSONRPCResponse.JSONRPCError;
import io.modelcontextprotocol.modern.McpSchema;
import io.modelcontextprotocol.modern.McpSchema.ErrorCodes;
import io.modelcontextprotocol.modern.McpStdio;
import java.io.BufferedInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Exchanges JSON-RPC messages with one client, one on each line.
 *
 * <p>A call builds on the calls before it, so calls run one at a time, in the order of their
 * arrival. They have their own thread, which leaves the reader free for cancellations and other
 * requests. The SDK's {@code StdioMcpTransport} does not fit: it reorders calls, ignores a line
 * that is too long, and discards pending replies when a script's input ends.
 */
final class StdioConnection {
  private static final int MAX_LINE_BYTES = 1 << 20;

  /** Answers one request. */
  interface Handler {
    JSONRPCResponse answer(JSONRPCRequest request, BooleanSupplier isCanceled);
  }

  private final McpJsonMapper json;
  private final PrintStream out;
  private final Handler handler;
  private final ExecutorService calls = Executors.newSingleThreadExecutor();

  /** Whether each waiting or running call is canceled, by the ID of its request. */
  private final Map<Object, AtomicBoolean> cancellations = new ConcurrentHashMap<>();

  StdioConnection(McpJsonMapper json, PrintStream out, Handler handler) {
    this.json = json;
    this.out = out;
    this.handler = handler;
  }

  /** Returns when the input and all calls have ended. */
  void serve(InputStream in) throws InterruptedException {
    InputStream buffered = new BufferedInputStream(in);
    try {
      for (byte[] line = readLine(buffered); line.length > 0; line = readLine(buffered)) {
        receive(line);
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } finally {
      calls.shutdown();
    }
    calls.awaitTermination(Long.MAX_VALUE, TimeUnit.NANOSECONDS);
  }

  /** Reads a line with its line feed, but keeps at most one byte more than the limit. */
  private static byte[] readLine(InputStream in) throws IOException {
    ByteArrayOutputStream line = new ByteArrayOutputStream();
    for (int next = in.read(); next >= 0; next = in.read()) {
      if (line.size() <= MAX_LINE_BYTES) {
        line.write(next);
      }
      if (next == '\n') {
        break;
      }
    }
    return line.toByteArray();
  }

  private void receive(byte[] line) {
    String text = new String(line, UTF_8);
    try {
      if (line.length > MAX_LINE_BYTES) {
        send(error(null, ErrorCodes.PARSE_ERROR, "Parse error: a message may have up to 1 MiB"));
      } else if (!text.isBlank()) {
        dispatch(JsonRpc.deserializeMessage(json, text));
      }
    } catch (IOException e) {
      send(error(null, ErrorCodes.PARSE_ERROR, "Parse error: send one JSON message on each line"));
    } catch (JsonRpc.InvalidMessageException e) {
      send(error(e.id(), ErrorCodes.INVALID_REQUEST, "Invalid JSON-RPC message"));
    }
  }

  private void dispatch(JSONRPCMessage message) {
    if (message instanceof JSONRPCRequest request) {
      if (request.method().equals(McpSchema.METHOD_TOOLS_CALL)) {
        enqueue(request);
      } else {
        send(answer(request, () -> false));
      }
    } else if (message instanceof JSONRPCNotification notification
        && notification.method().equals(McpSchema.METHOD_NOTIFICATION_CANCELLED)
        && notification.params() instanceof Map<?, ?> params) {
      cancel(params.get("requestId"));
    }
  }

  private void enqueue(JSONRPCRequest call) {
    Object id = McpStdio.idKey(call.id());
    AtomicBoolean isCanceled = new AtomicBoolean();
    cancellations.put(id, isCanceled);
    calls.execute(
        () -> {
          perform(call, isCanceled::get);
          cancellations.remove(id, isCanceled);
        });
  }

  private void perform(JSONRPCRequest call, BooleanSupplier isCanceled) {
    if (isCanceled.getAsBoolean()) {
      return;
    }
    JSONRPCResponse response = answer(call, isCanceled);
    if (!isCanceled.getAsBoolean()) {
      send(response);
    }
  }

  /** A cancellation can cross the reply to its call, so an unknown ID is no error. */
  private void cancel(@Nullable Object id) {
    AtomicBoolean isCanceled = id == null ? null : cancellations.get(McpStdio.idKey(id));
    if (isCanceled != null) {
      isCanceled.set(true);
    }
  }

  private JSONRPCResponse answer(JSONRPCRequest request, BooleanSupplier isCanceled) {
    try {
      return handler.answer(request, isCanceled);
    } catch (RuntimeException | LinkageError | VirtualMachineError e) {
      return error(request.id(), ErrorCodes.INTERNAL_ERROR, "Internal error: " + e);
    }
  }

  private static JSONRPCResponse error(@Nullable Object id, int code, String message) {
    return JSONRPCResponse.error(id, new JSONRPCError(code, message));
  }

  private synchronized void send(JSONRPCResponse response) {
    try {
      out.write(McpStdio.encodeLine(json, response));
      out.flush();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
