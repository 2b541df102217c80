package dev.skew.rehearse.shell.monitoring;

import dev.skew.rehearse.shell.Arguments;
import dev.skew.rehearse.shell.Call;
import dev.skew.rehearse.shell.OptionException;
import dev.skew.rehearse.shell.Options;
import dev.skew.rehearse.shell.ShellAnswer;
import dev.skew.rehearse.shell.ToolSpec;
import dev.skew.rehearse.shell.Turn;
import java.util.ArrayList;
import java.util.List;

/** {@code wget}, as a front end to {@code curl}. As in BusyBox, any failure has the status 1. */
final class Wget {
  static final ToolSpec SPEC =
      ToolSpec.of(
          "wget",
          "request a URL, as curl does",
          "wget [-qS] [-T SECONDS] [--no-check-certificate] -O FILE|-|--spider URL\n",
          Options.gnu("wget")
              .flags("-q --quiet", "-S --server-response", "--spider", "--no-check-certificate")
              .values("-O --output-document", "-T --timeout"),
          Wget::run);

  private Wget() {}

  private static Turn run(ToolSpec.Session session, Call call, Arguments args)
      throws OptionException {
    if (args.operands().size() != 1 || !(args.has("-O") || args.has("--spider"))) {
      throw args.error("expected one URL, and -O FILE, -O- or --spider");
    }
    Call curl = call.withWords(curlArguments(args));
    return Curl.OPTIONS
        .run(curl, parsed -> Curl.run(session, call, parsed))
        .andThen(answer -> Turn.done(asWget(answer)));
  }

  private static List<String> curlArguments(Arguments args) {
    List<String> words =
        new ArrayList<>(List.of("-sSfL", "-m", args.value("-T", "0"), "--url", args.operand(0)));
    String file = args.value("-O", "/dev/null");
    if (!file.equals("-")) {
      words.addAll(List.of("-o", file));
    }
    if (args.has("-S")) {
      words.add("-v");
    }
    if (args.has("--no-check-certificate")) {
      words.add("-k");
    }
    return words;
  }

  /** Of the verbose output of curl, wget shows only the headers of the response, indented. */
  private static ShellAnswer asWget(ShellAnswer curl) {
    String errors =
        curl.err()
            .replaceAll("curl: (\\(\\d+\\) )?", "wget: ")
            .replaceAll("(?m)^[*>].*\n", "")
            .replaceAll("(?m)^<", " ");
    return new ShellAnswer(curl.out(), errors, curl.exitCode() == 0 ? 0 : 1);
  }
}
