# Whether vector and hybrid logical clocks order events reliably.
title: Logical Clock Inspector
panels:
  - id: vector-clock-gaps
    title: Vector Clock Gaps
    systems: store
    type: matrix
    row: "{machine}"
    queries:
      # How far each node is behind the newest known event of a member.
      - title: "{member}"
        limits: warn above 100, page 1000
        query: |-
          max by (member) (vector_clock_counter)
            - on (member) group_right max by (instance, member) (vector_clock_counter)

  - id: logical-clocks
    title: Logical Clock Health
    systems: store
    row: "{machine}"
    queries:
      # The largest step of a member's counter from one scrape to the next.
      - title: max counter jump (1h)
        limits: warn above 1000, page 5000
        query: |-
          max by (instance) (max_over_time(
            (vector_clock_counter - vector_clock_counter offset 15s)[1h:15s]))
      - title: HLC ahead of wall clock
        unit: seconds
        limits: warn above 0.1, page 0.5
        query: max by (instance) (hlc_ahead_seconds)
