// Imported here, not in a style sheet, so that the bundler lists their licenses.
import inter from "@fontsource-variable/inter/files/inter-latin-wght-normal.woff2";
import jetBrainsMono from "@fontsource-variable/jetbrains-mono/files/jetbrains-mono-latin-wght-normal.woff2";

const FILES = { "Skew Inter": inter, "Skew JetBrains Mono": jetBrainsMono };

/**
 * Loads the bundled typefaces. Charts and the terminal measure their text only once, so the first
 * render waits for this. The system's typefaces stand in for a file that fails to load.
 */
export async function loadTypefaces() {
  await Promise.allSettled(
    Object.entries(FILES).map(async ([family, url]) => {
      const face = new FontFace(family, `url("${url}")`, { weight: "100 900" });
      document.fonts.add(await face.load());
    }),
  );
}
