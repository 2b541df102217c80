/**
 * Searches for a better setting of a rule. {@link dev.skew.judge.setting.SettingSearch} takes the
 * candidates of a source of evidence and decides which of them may be proposed. {@link
 * dev.skew.judge.setting.Tiers} then chooses among the proposals for several rules.
 *
 * <p>With enough candidates, some setting fits any evidence by chance. The search therefore chooses
 * on one part of the evidence, and holds out the rest. It loosens a noisy rule and tightens any
 * other. Cheap estimates discard most candidates; the others are measured in the order of their
 * rank. The first one wins that is a gain, is quiet, loses no detection, is shown to fire, and is
 * confirmed by the held-out part. "Shown to fire" matters because any high threshold is quiet.
 *
 * <p>A history cannot be repeated with other seeds. If no setting is confirmed on it, the search
 * fits one to the whole history, and the {@code Decision} says that nothing was held out.
 */
@NullMarked
package dev.skew.judge.setting;

import org.jspecify.annotations.NullMarked;
