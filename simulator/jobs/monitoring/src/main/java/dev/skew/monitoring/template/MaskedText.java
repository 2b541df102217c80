package dev.skew.monitoring.template;

/**
 * A template with a placeholder for each expression. Its lines keep their numbers.
 *
 * @param hasOptionalBlocks whether it had conditions or loops, of which each body was kept once
 */
public record MaskedText(String text, boolean hasOptionalBlocks) {
  public static MaskedText unchanged(String text) {
    return new MaskedText(text, /* hasOptionalBlocks= */ false);
  }

  public static MaskedText of(String template, TemplateLanguage language) {
    MaskedText masked = new Masking().apply(new TemplateScanner(template, language).scan());
    Outline outline = new Outline(masked.text);
    outline.placeLonePlaceholders();
    if (masked.hasOptionalBlocks) {
      outline.mergeAlternatives();
    }
    return new MaskedText(outline.text(), masked.hasOptionalBlocks);
  }
}
