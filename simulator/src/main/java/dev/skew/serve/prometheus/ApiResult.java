package dev.skew.serve.prometheus;

import dev.skew.kernel.text.JsonText.Content;
import java.util.List;

/**
 * What a request yields.
 *
 * @param warnings what is missing in it
 * @param infos what else there is to say of it
 */
record ApiResult(Content data, List<String> warnings, List<String> infos) {

  static ApiResult of(Content data) {
    return new ApiResult(data, List.of(), List.of());
  }

  /** Strings in their order, as many as were asked for. */
  static ApiResult ofStrings(Limited<String> strings) {
    return new ApiResult(json -> json.writeObject(strings.items()), strings.warnings(), List.of());
  }
}
