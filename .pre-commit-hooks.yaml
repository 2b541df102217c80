# The hooks run the skew on the PATH, on the project in the repository root or on the files in args.
# They do not pass the changed files, because rules are judged as a set.
- id: skew-check
  name: skew check
  description: Validate scenarios and alert rules.
  entry: skew check
  language: system
  files: \.ya?ml$
  pass_filenames: false
- id: skew-tune
  name: skew tune
  description: Evaluate alert rules against simulated faults.
  entry: skew tune
  language: system
  files: \.ya?ml$
  pass_filenames: false
- id: skew-audit
  name: skew audit
  description: Find alerts that are not loaded, not scraped or not delivered.
  entry: skew audit
  language: system
  files: \.ya?ml$
  pass_filenames: false
