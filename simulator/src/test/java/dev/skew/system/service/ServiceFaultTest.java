package dev.skew.system.service;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import dev.skew.rehearse.scenario.Names;
import dev.skew.rehearse.simulation.TestScenarios;
import dev.skew.world.fault.FaultScript;
import dev.skew.world.fault.FaultSyntaxException;
import dev.skew.world.fault.FaultSyntaxException.Mistake;
import dev.skew.world.fault.grammar.FaultGrammar;
import dev.skew.world.fault.nemesis.Feasibility;
import dev.skew.world.fault.spi.FaultType;
import dev.skew.world.fault.spi.Verb;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Parsing and validation of service commands. */
class ServiceFaultTest {

  private static final String SHOP =
      """
      name: shop
      duration: 1m
      topology:
        nodes:
          - { role: service, service: api-gw }
          - { role: service, service: svc-order }
          - { role: service, service: database }
      services:
        graph:
          - { name: api-gw }
          - { name: svc-order }
          - { name: database }
        edges:
          - { from: api-gw, to: svc-order }
          - { from: svc-order, to: database }
      """;

  @ParameterizedTest
  @ValueSource(
      strings = {
        "chaos service slow --service database --factor 8 --duration 15s",
        "chaos service fail --service database --share 10% --as invalid",
        "chaos service overload --service database --rate 200/s --duration 1m",
        "chaos service breaker --state open --edge svc-order:database",
        "chaos service retries --count 0",
        "chaos service budget --share 10% --min 3/s --edge api-gw:svc-order",
        "chaos service timeout --to 500ms --edge api-gw:svc-order",
        "chaos service timeout --to 0s --force",
        "chaos service deadlines",
        "chaos service shed --by queue-length --limit 20 --service database",
        "chaos service admit --share 10% --duration 1m",
        "chaos service cache --mode on --on-error delete --edge svc-order:database",
        "chaos service idempotency --state off --service database"
      })
  void commandsRoundTrip(String line) throws FaultSyntaxException {
    FaultScript script = FaultGrammar.parse(line);

    assertThat(FaultGrammar.render(script)).isEqualTo(line);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "chaos service timeout --to 0s | use --force with 0s to disable the timeout",
        "chaos service slow --service database --factor 0.5 | factor must be in [1," + " 100000]",
        "chaos service breaker --edge database | must be a caller and a callee such as",
        "chaos service breaker --state ajar | must be one of open, closed, auto",
        "chaos service admit | requires --share FRACTION",
        "chaos service admit --share 110% | must be in [0%, 100%]",
        "chaos service shed --limit 0 | limit must be at least 1",
        "chaos service overload --service database --rate 0/s | rate must be in (0," + " 100000]",
        "chaos service brekaer --state open | did you mean breaker?"
      })
  void invalidCommandIsRejectedWithAReason(String line, String reason) {
    FaultSyntaxException error =
        catchThrowableOfType(FaultSyntaxException.class, () -> FaultGrammar.parse(line));

    assertThat(error.mistakes())
        .extracting(Mistake::message)
        .anySatisfy(message -> assertThat(message).contains(reason));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "chaos service slow --service databse --factor 2 | unknown service"
            + " \"databse\"; did you mean database?",
        "chaos service timeout --to 1s --edge svc-order:databse | unknown edge"
            + " \"svc-order:databse\"; did you mean svc-order:database?",
        "chaos service breaker --state open --edge database:svc-order | unknown edge"
            + " \"database:svc-order\"; expected one of api-gw:svc-order, svc-order:database"
      })
  void unknownNameIsRejectedWithASuggestion(String line, String reason)
      throws FaultSyntaxException {
    List<String> refusals =
        Feasibility.refusals(FaultGrammar.parse(line), Names.of(TestScenarios.read(SHOP)));

    assertThat(refusals).contains(reason);
  }

  @Test
  void everyCommandHasHelp() {
    assertThat(ServiceFaults.ALL).isNotEmpty();
    for (FaultType<?> type : ServiceFaults.ALL) {
      Verb<?> verb = type.verb();
      assertThat(FaultGrammar.helpFor(verb.call() + " --help"))
          .hasValueSatisfying(help -> assertThat(help).startsWith("Usage: " + verb.call()));
    }
  }
}
