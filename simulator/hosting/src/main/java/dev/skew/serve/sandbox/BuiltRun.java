package dev.skew.serve.sandbox;

/** A run that has not advanced yet, and the receiver of its checkpoints. */
record BuiltRun(SandboxRun run, CheckpointVerifier verifier) {}
