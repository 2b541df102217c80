package dev.skew.system.service;

import dev.skew.observe.exporter.LabelsCache;
import dev.skew.observe.telemetry.Labels;
import java.util.SortedMap;
import java.util.TreeMap;

/** The labels of the responses with each HTTP status code and each class of codes. */
final class ResponseCodes {
  private final LabelsCache<Integer> codes;
  private final LabelsCache<Integer> classes;

  /** Adds Envoy's labels to others. */
  ResponseCodes(Labels base) {
    codes = new LabelsCache<>(code -> base.with("envoy_response_code", code.toString()));
    classes = new LabelsCache<>(digit -> base.with("envoy_response_code_class", digit.toString()));
  }

  Labels ofCode(int code) {
    return codes.of(code);
  }

  /** The labels of the codes with this first digit. */
  Labels ofClass(int digit) {
    return classes.of(digit);
  }

  /** The sums of the codes with each first digit. */
  static SortedMap<Integer, Long> byClass(SortedMap<Integer, Long> byCode) {
    SortedMap<Integer, Long> sums = new TreeMap<>();
    byCode.forEach((code, count) -> sums.merge(code / 100, count, Long::sum));
    return sums;
  }
}
