package dev.skew.serve.cli.help;

import picocli.AutoComplete;
import picocli.CommandLine.Command;

/** Picocli's command for completion, with help like that of the other commands. */
@Command(
    name = "generate-completion",
    description = "Print a script for Tab completion in bash and zsh.")
@Example(
    purpose = "Write the script, to load with: source skew.bash",
    line = "skew generate-completion > skew.bash")
public final class CompletionCommand extends AutoComplete.GenerateCompletion {}
