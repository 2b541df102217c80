package dev.skew.rehearse.scenario;

import dev.skew.rehearse.scenario.ComposeFacts.Service;
import java.util.List;

/** The key {@code compose} of a scenario. */
final class ComposeTable {
  private static final int MAX_SERVICES = 1_000;
  private static final String DOC =
      "The Compose project that `skew init` has read. Drills use its names, and answer `docker compose`.";

  private static final Shape<String> NAME =
      Scalars.matching("a name such as web_app", ComposeFacts.NAME_FORM);

  private static final ObjectShape<ComposeAddress> ADDRESS =
      ObjectShape.of(
              "compose-address",
              new ComposeAddress("", "localhost", ""),
              "An environment variable that holds the address of a component.")
          .required(
              "variable",
              Scalars.matching("a variable such as DATABASE_URL", ComposeAddress.VARIABLE_FORM),
              ComposeAddress::variable,
              "Name of the variable.")
          .required(
              "value",
              Scalars.matching(
                  "an address such as http://api:8080, without a user, password or path",
                  ComposeAddress.VALUE_FORM),
              ComposeAddress::value,
              "Scheme, host and port, without a user, password or path.")
          .required(
              "to",
              Scalars.name("a component name"),
              ComposeAddress::to,
              "Service or data store of the scenario that it leads to.")
          .makeRecord();

  private static final ObjectShape<Service> SERVICE =
      ObjectShape.of(
              "compose-service",
              new Service("", "", "", 1, List.of(), List.of()),
              "A service of the Compose file. Each machine of its component is one container.")
          .required("name", NAME, Service::name, "Name in the Compose file.")
          .field(
              "simulatedBy",
              Scalars.name("a component name"),
              Service::simulatedBy,
              "Service or data store of the scenario, if it has another name.")
          .field("container", NAME, Service::container, "Its `container_name`.")
          .field(
              "replicas",
              Scalars.count(1, 500),
              Service::replicas,
              "Machines that it takes if later services share its component. The last takes the rest.")
          .field(
              "dependsOn",
              Shapes.list(NAME, 0, MAX_SERVICES),
              Service::dependsOn,
              "Services that `docker compose up` starts with it.")
          .field(
              "addresses",
              Shapes.list(ADDRESS, 0, MAX_SERVICES),
              Service::addresses,
              "Variables in which a generated incident can put a wrong address.")
          .makeRecord();

  private static final Field<ComposeFacts, List<Service>> SERVICES =
      Field.of(
          "services",
          Shapes.list(SERVICE, 0, MAX_SERVICES),
          ComposeFacts::services,
          "The services that the scenario simulates.");

  static final Section<ComposeFacts> SECTION =
      new Section<>(
          "compose",
          ObjectShape.of("compose", ComposeFacts.NONE, DOC)
              .required(
                  "project",
                  NAME,
                  ComposeFacts::project,
                  "Name of the project, with which the names of containers start.")
              .with(SERVICES)
              .unique(SERVICES, Service::name, "duplicate service \"%s\"; remove one")
              .makeRecord(),
          ComposeFacts.NONE,
          DOC);

  private ComposeTable() {}
}
