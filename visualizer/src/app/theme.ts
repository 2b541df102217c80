import { createTheme, Modal, Tooltip } from "@mantine/core";

/** The Mantine theme; its scales come from page.css. */
export const theme = createTheme({
  fontFamily: "var(--sans)",
  fontFamilyMonospace: "var(--mono)",
  fontSizes: {
    xs: "var(--text-small)",
    sm: "var(--text-body)",
    md: "var(--text-lead)",
    lg: "var(--text-title)",
    xl: "var(--text-display)",
  },
  spacing: {
    xs: "var(--space-1)",
    sm: "var(--space-2)",
    md: "var(--space-4)",
    lg: "var(--space-6)",
    xl: "var(--space-8)",
  },
  radius: { sm: "var(--radius)" },
  defaultRadius: "sm",
  primaryShade: { light: 7, dark: 6 },
  primaryColor: "accent",
  colors: {
    dark: [
      "#e2e6ed",
      "#b6bdc9",
      "#98a2b3",
      "#6b7482",
      "#3a414d",
      "#2b313c",
      "#1e232c",
      "#161a21",
      "#12151b",
      "#0e1116",
    ],
    accent: [
      "#eaf1fe",
      "#d0dffa",
      "#a6c3f5",
      "#7fb0ff",
      "#5a93ec",
      "#3b78d8",
      "#2a67c9",
      "#2159b8",
      "#1a4a9c",
      "#143a7c",
    ],
  },
  components: {
    // The body never scrolls, and the scroll lock would add styles without a nonce.
    Modal: Modal.extend({ defaultProps: { lockScroll: false } }),
    Tooltip: Tooltip.extend({ defaultProps: { openDelay: 400, withArrow: true } }),
  },
});
