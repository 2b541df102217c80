package dev.skew.serve.prometheus;

import dev.skew.kernel.text.JsonText.Content;
import java.util.List;

/**
 * The result of a successful request.
 *
 * @param warnings report missing data
 * @param infos informational annotations
 */
record ApiResult(Content data, List<String> warnings, List<String> infos) {

  static ApiResult of(Content data) {
    return new ApiResult(data, List.of(), List.of());
  }

  static ApiResult ofStrings(LimitedList<String> strings) {
    return new ApiResult(json -> json.writeObject(strings.items()), strings.warnings(), List.of());
  }
}
