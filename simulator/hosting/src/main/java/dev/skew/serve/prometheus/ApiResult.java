package dev.skew.serve.prometheus;

import dev.skew.kernel.text.JsonObject;
import dev.skew.kernel.text.JsonObject.Fields;
import java.util.List;

/**
 * The result of a successful request.
 *
 * @param data a value for {@link JsonObject#put}
 * @param warnings report missing data
 * @param infos informational annotations
 */
record ApiResult(Object data, List<String> warnings, List<String> infos) {

  static ApiResult of(Fields data) {
    return new ApiResult(data, List.of(), List.of());
  }

  static ApiResult of(LimitedList<?> list) {
    return new ApiResult(list.items(), list.warnings(), List.of());
  }
}
