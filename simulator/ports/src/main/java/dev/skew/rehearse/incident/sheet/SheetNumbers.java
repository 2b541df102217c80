package dev.skew.rehearse.incident.sheet;

import dev.skew.rehearse.incident.sheet.SheetWords.Unit;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads the numbers of one file, with their units and its decimal mark. */
final class SheetNumbers {
  private static final int MAX_LENGTH = 64;
  private static final Pattern MISSING =
      Pattern.compile(
          "(?i)|-+|\u2014|null|none|nan|undefined|#?n/?a|no data|[+-]?(inf|infinity|\u221e)|#[a-z/0]+[!?]");
  private static final Pattern NUMBER =
      Pattern.compile("([+-]?(?:\\d++(?:[.,' ]\\d++)*+|[.,]\\d++)(?:[eE][+-]?\\d{1,3})?) ?(.*)");

  /** A number whose only mark can be decimal or can group thousands. */
  private static final Pattern AMBIGUOUS = Pattern.compile("[+-]?[1-9]\\d{0,2}[.,]\\d{3}");

  private static final Pattern GROUPED =
      Pattern.compile("[+-]?\\d{1,3}([.,' ])\\d{3}(?:\\1\\d{3})*(?:(?!\\1)[.,]\\d+)?");

  record Value(double number, Unit unit) {}

  private final Map<String, Optional<Unit>> units = new HashMap<>(); // never iterated

  /** Zero while no cell has shown it. */
  private char decimalMark;

  static boolean isMissing(String cell) {
    return MISSING.matcher(cell).matches();
  }

  /** Whether a cell is a number, with any unit. */
  static boolean isNumber(String cell) {
    Matcher parts = NUMBER.matcher(cell);
    return cell.length() <= MAX_LENGTH && parts.matches() && parts.group(2).matches("[\\p{L}%/ ]*");
  }

  /** Whether {@link Double#parseDouble} reads a cell correctly, which is much faster. */
  boolean isPlain(String cell) {
    int point = decimalMark == '.' ? cell.indexOf('.', 1) : -1;
    int first = cell.startsWith("-") ? 1 : 0;
    for (int i = first; i < cell.length(); i++) {
      if (i != point && (cell.charAt(i) < '0' || cell.charAt(i) > '9')) {
        return false;
      }
    }
    return cell.length() > first && !cell.endsWith(".");
  }

  /** Takes the decimal mark from the first cell that shows it. */
  void learn(String cell) {
    if (decimalMark == 0 && isNumber(cell)) {
      String digits = NUMBER.matcher(cell).replaceFirst("$1");
      int last = Math.max(digits.lastIndexOf('.'), digits.lastIndexOf(','));
      if (last >= 0 && !AMBIGUOUS.matcher(digits).matches()) {
        char mark = digits.charAt(last);
        char otherMark = mark == '.' ? ',' : '.';
        decimalMark = digits.indexOf(mark) == last ? mark : otherMark;
      }
    }
  }

  /**
   * Reads a cell.
   *
   * @throws IllegalArgumentException with the reason, if it is no number with a known unit
   */
  Value read(String cell, char separator) {
    Matcher parts = NUMBER.matcher(cell);
    if (cell.length() > MAX_LENGTH || !parts.matches()) {
      throw new IllegalArgumentException("expected a number or an empty cell");
    }
    String suffix = parts.group(2);
    Unit unit =
        suffix.isEmpty()
            ? Unit.NONE
            : units.computeIfAbsent(suffix, SheetNumbers::unit).orElse(new Unit(suffix, 1));
    return new Value(number(parts.group(1), separator), unit);
  }

  /** Only a value can end in the m of Kubernetes' millicores. */
  private static Optional<Unit> unit(String suffix) {
    String word =
        switch (suffix) {
          case "m" -> "millicores";
          case "M" -> "mil";
          default -> suffix;
        };
    return SheetWords.unit(word);
  }

  private double number(String digits, char separator) {
    boolean isAmbiguous = AMBIGUOUS.matcher(digits).matches();
    if (isAmbiguous && decimalMark == 0 && (separator == ';' || digits.contains(","))) {
      throw new IllegalArgumentException(
          "no value shows whether this mark is decimal or groups thousands; export the numbers without grouping and with another number of decimals");
    }
    boolean isGrouped =
        isAmbiguous
            ? decimalMark != 0 && digits.indexOf(decimalMark) < 0
            : !digits.matches("[+-]?\\d*[.,]?\\d*([eE].*)?");
    Matcher groups = GROUPED.matcher(digits);
    if (isGrouped && !groups.matches()) {
      throw new IllegalArgumentException("expected a number or an empty cell");
    }
    String plain = isGrouped ? digits.replace(groups.group(1), "") : digits;
    return Double.parseDouble(plain.replace(',', '.'));
  }
}
