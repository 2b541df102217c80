# Example self-assessment, from 0 (not implemented) to 5. See assessments.md for the scale.
logical-clocks: 1
phantom-writes: 0
playbooks: 3
post-mortems: 2
