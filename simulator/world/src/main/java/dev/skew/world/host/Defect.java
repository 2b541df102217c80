package dev.skew.world.host;

import dev.skew.kernel.text.Keyword;

/** A cause that only another team can remove. */
public enum Defect implements Keyword {
  SWITCH(Team.NETWORK),
  TIME_SOURCE(Team.NETWORK),
  MACHINE(Team.DATACENTER),
  DISK(Team.DATACENTER),
  NIC(Team.DATACENTER),
  CPU(Team.DATACENTER),
  CLOCK(Team.DATACENTER),
  LEAK(Team.APPLICATION),
  SERVICE(Team.APPLICATION),
  NAME_SERVER(Team.NETWORK);

  private final Team team;

  Defect(Team team) {
    this.team = team;
  }

  public Team team() {
    return team;
  }
}
