package dev.skew.history.episode;

import dev.skew.judge.evidence.Episode;
import java.util.List;

/**
 * Episodes that one question is about.
 *
 * @param guess the mark that they have until it is answered
 * @param incidents the listed incidents that they may belong to
 * @param isStanding whether the question is only about their time outside those incidents
 */
record OpenGroup(EpisodeGroup group, Mark guess, List<Episode> incidents, boolean isStanding) {}
