package dev.skew.training.room;

import dev.skew.kernel.text.Suggestions;
import dev.skew.rehearse.drill.DrillScript;
import dev.skew.rehearse.drill.Stakeholders;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The participants of a drill and what they have said. Field names are part of the journal format.
 *
 * @param participants the participants, in order of arrival
 * @param messages the messages, in the order in which they were stored
 */
public record Room(List<Participant> participants, List<Message> messages) {

  public static final Room EMPTY = new Room(List.of(), List.of());

  /** The author of what a trainer without an account does. */
  public static final String TRAINER = DrillScript.TRAINER;

  /** The author of what a responder without a name does outside a hosted drill. */
  public static final String ON_CALL = DrillScript.DEFAULT_PARTICIPANT;

  /** The author of what someone does in a hosted drill without having proved a name. */
  public static final String UNNAMED_GUEST = "unnamed guest";

  static final int MAX_PARTICIPANTS = 30;
  static final int MAX_MESSAGES = 2_000;
  static final int MAX_MESSAGES_PER_PERSON = 300;

  public Room {
    participants = List.copyOf(participants);
    messages = List.copyOf(messages);
  }

  /** Whether a name stands for callers who have none, so that no participant can take it. */
  public static boolean isReserved(String name) {
    return PersonNames.find(name, List.of(TRAINER, ON_CALL, UNNAMED_GUEST)).isPresent();
  }

  public boolean has(String person) {
    return find(person).isPresent();
  }

  /** The name of a participant, as it was spelled when they joined. */
  public Optional<String> find(String name) {
    return name.isEmpty() ? Optional.empty() : PersonNames.find(name, names());
  }

  public List<String> names() {
    return participants.stream().map(Participant::name).toList();
  }

  public Optional<Message> message(String id) {
    return messages.stream().filter(each -> each.id().equals(id)).findFirst();
  }

  public List<Message> messagesBy(String person) {
    return messages.stream().filter(each -> each.who().equals(person)).toList();
  }

  /** When someone skipped to the end of the drill, unless that was canceled. */
  public Optional<Long> finishedNanos() {
    return messages.stream()
        .filter(
            each ->
                each.kind() == Message.Kind.FINISHED || each.kind() == Message.Kind.FINISH_CANCELED)
        .reduce((earlier, later) -> later)
        .filter(last -> last.kind() == Message.Kind.FINISHED)
        .map(Message::atNanos);
  }

  /** How often a skip to the end was canceled. */
  public long canceledFinishes() {
    return messages.stream().filter(each -> each.kind() == Message.Kind.FINISH_CANCELED).count();
  }

  /** Why a message cannot be added; empty if it can. */
  public Optional<String> refusal(Message message, boolean isByTrainer) {
    if (messages.size() >= MAX_MESSAGES
        || messagesBy(message.who()).size() >= MAX_MESSAGES_PER_PERSON) {
      return Optional.of(
          "the channel is limited to %d messages, and %d for each person"
              .formatted(MAX_MESSAGES, MAX_MESSAGES_PER_PERSON));
    }
    return switch (message.kind()) {
      case CHAT, HINT, FINISHED, FINISH_CANCELED -> Optional.empty();
      case STAKEHOLDER ->
          find(message.subject())
              .map(name -> name + " is a participant; give the stakeholder another name");
      case JOINED -> refusalToJoin(message.who());
      case ROLE_GIVEN -> refusalToGive(message, isByTrainer);
      case ROLE_RELEASED ->
          holds(message.who(), message.role())
              ? Optional.empty()
              : Optional.of("you do not have the role of " + message.text());
    };
  }

  private Optional<String> refusalToJoin(String name) {
    if (isReserved(name)) {
      return Optional.of("the name %s is reserved; choose another".formatted(name));
    }
    if (has(name)) {
      return Optional.of(
          "%s has already joined; choose another name or, if that is you, ask the trainer for your personal link"
              .formatted(name));
    }
    if (participants.size() >= MAX_PARTICIPANTS) {
      return Optional.of("a drill is limited to %d participants".formatted(MAX_PARTICIPANTS));
    }
    return refusalAsStakeholder(name, stakeholders());
  }

  /** Support counts in every drill, so that a refusal does not tell whether it will write. */
  private List<String> stakeholders() {
    Stream<String> played =
        messages.stream()
            .filter(each -> each.kind() == Message.Kind.STAKEHOLDER)
            .map(Message::subject);
    return Stream.concat(Stream.of(Stakeholders.SUPPORT), played).toList();
  }

  /** Why nobody can join under a name, if it is that of one of these stakeholders. */
  public static Optional<String> refusalAsStakeholder(String name, List<String> stakeholders) {
    return PersonNames.find(name, stakeholders)
        .map(taken -> taken + " is the name of a stakeholder; join as a guest under another name");
  }

  /** Anyone may take a role, because its holder may have left. */
  private Optional<String> refusalToGive(Message message, boolean isByTrainer) {
    if (!has(message.subject())) {
      return Optional.of(
          "%s has not joined this drill%s"
              .formatted(message.subject(), Suggestions.hint(message.subject(), names())));
    }
    boolean mayGive =
        isByTrainer
            || message.who().equals(message.subject())
            || holds(message.who(), message.role())
            || holds(message.who(), IncidentRole.COMMANDER);
    return mayGive
        ? Optional.empty()
        : Optional.of("only its holder, the commander or the trainer can hand over a role");
  }

  private boolean holds(String person, IncidentRole role) {
    return participants.stream()
        .anyMatch(each -> each.name().equals(person) && each.roles().contains(role));
  }

  /** Adds a message that has no {@link #refusal}. */
  public Room with(Message message) {
    List<Participant> people = new ArrayList<>(participants);
    switch (message.kind()) {
      case JOINED -> people.add(new Participant(message.who(), List.of()));
      case ROLE_GIVEN -> people.replaceAll(each -> afterHandover(each, message));
      case ROLE_RELEASED ->
          people.replaceAll(
              each -> each.name().equals(message.who()) ? each.without(message.role()) : each);
      case CHAT, HINT, STAKEHOLDER, FINISHED, FINISH_CANCELED -> {}
    }
    return new Room(people, Stream.concat(messages.stream(), Stream.of(message)).toList());
  }

  private static Participant afterHandover(Participant person, Message handover) {
    IncidentRole role = handover.role();
    if (person.name().equals(handover.subject())) {
      return person.with(role);
    }
    return role.isExclusive() || person.name().equals(handover.who())
        ? person.without(role)
        : person;
  }

  /** Erases a person, their messages and the handovers to them. The others keep their roles. */
  public Room without(String person) {
    return new Room(
        participants.stream().filter(each -> !each.name().equals(person)).toList(),
        messages.stream().filter(each -> !each.concerns(person)).toList());
  }
}
