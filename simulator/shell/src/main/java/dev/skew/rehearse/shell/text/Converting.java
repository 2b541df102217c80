package dev.skew.rehearse.shell.text;

import dev.skew.rehearse.shell.Arguments;
import dev.skew.rehearse.shell.OptionException;
import dev.skew.rehearse.shell.Options;
import dev.skew.rehearse.shell.ToolSpec;
import dev.skew.rehearse.shell.VirtualFile;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** {@code numfmt} and the checksum tools. */
final class Converting {

  private static final String UNITS = "KMGTPE";
  private static final Pattern NUMBER =
      Pattern.compile("(\\d{1,19}(?:\\.\\d{1,19})?)((?:[" + UNITS + "]i?)?)");

  static final List<ToolSpec> TOOLS =
      List.of(
          Invocation.tool(
              "numfmt",
              "format numbers with unit prefixes",
              "numfmt [--from=auto|iec|iec-i|si] [--to=iec|iec-i|si] [--field=N] [--suffix=B] [NUMBER...]\n",
              Options.gnu("numfmt")
                  .values("--from", "--to", "--field", "--suffix")
                  .unsupported("--format --header --padding -d"),
              Converting::numfmt),
          checksum("md5sum", "MD5"),
          checksum("sha256sum", "SHA-256"));

  private Converting() {}

  private static ToolSpec checksum(String name, String algorithm) {
    return Invocation.tool(
        name,
        "print " + algorithm + " checksums",
        name + " [FILE...]\n",
        Options.gnu(name).unsupported("-c --check"),
        (io, args) ->
            io.sources(args.operands(), 1)
                .forEach(
                    source -> io.println(digest(algorithm, source.text()) + "  " + source.name())));
  }

  private static String digest(String algorithm, String text) {
    if (text.startsWith(VirtualFile.NO_CONTENT)) {
      throw ToolException.unsupported("the checksum of a data file");
    }
    try {
      return HexFormat.of()
          .formatHex(
              MessageDigest.getInstance(algorithm).digest(text.getBytes(StandardCharsets.UTF_8)));
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("every Java platform has " + algorithm, e);
    }
  }

  private static void numfmt(Invocation io, Arguments args) throws OptionException {
    String from = args.value("--from", "none");
    String to = args.value("--to", "none");
    String field = args.value("--field", "1");
    if (!from.matches("none|auto|iec|iec-i|si") || !to.matches("none|iec|iec-i|si")) {
      throw args.error("the units are none, iec, iec-i and si, and for --from also auto");
    }
    if (!field.matches("[1-9]\\d?")) {
      throw args.error("only one field, from 1 to 99, is supported");
    }
    Pattern fields =
        Pattern.compile("(\\s*+(?:\\S++\\s++){" + (Integer.parseInt(field) - 1) + "})(\\S++)(.*)");
    for (String line : args.operands().isEmpty() ? io.lines(List.of()) : args.operands()) {
      Matcher parts = fields.matcher(line);
      if (!parts.matches()) {
        io.println(line);
        continue;
      }
      String number = scaled(unscaled(parts.group(2), from), to) + args.value("--suffix", "");
      // An indented field keeps its width.
      int padding = parts.group(1).isEmpty() ? 0 : parts.group(2).length() - number.length();
      io.println(parts.group(1) + " ".repeat(Math.max(0, padding)) + number + parts.group(3));
    }
  }

  private static double unscaled(String text, String from) {
    Matcher number = NUMBER.matcher(text);
    String unit =
        switch (from) {
          case "none" -> "";
          case "auto" -> ".{0,2}";
          case "iec-i" -> "|.i";
          default -> ".?";
        };
    if (!number.matches() || !number.group(2).matches(unit)) {
      throw new ToolException(2, "invalid or unsupported number: '" + text + "'");
    }
    String prefix = number.group(2);
    int base = from.equals("iec") || prefix.endsWith("i") ? 1024 : 1000;
    int power = prefix.isEmpty() ? 0 : UNITS.indexOf(prefix.charAt(0)) + 1;
    return new BigDecimal(number.group(1))
        .multiply(BigDecimal.valueOf(base).pow(power))
        .doubleValue();
  }

  /** Rounds up, to one decimal below 10. */
  private static String scaled(double number, String to) {
    int base = to.equals("si") ? 1000 : 1024;
    double value = number;
    int unit = -1;
    while (!to.equals("none") && Math.ceil(value) >= base) {
      value /= base;
      unit++;
    }
    double tenths = Math.ceil(value * 10) / 10;
    String digits =
        unit >= 0 && tenths < 10
            ? String.format(Locale.ROOT, "%.1f", tenths)
            : Long.toString((long) Math.ceil(value));
    return unit < 0 ? digits : digits + UNITS.charAt(unit) + (to.equals("iec-i") ? "i" : "");
  }
}
