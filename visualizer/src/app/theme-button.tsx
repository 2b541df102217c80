import { ActionIcon, Tooltip, useMantineColorScheme } from "@mantine/core";
import { useKeys } from "../state/keys";

const NEXT = { auto: "light", light: "dark", dark: "auto" } as const;
const ICONS = { auto: "◐", light: "○", dark: "●" } as const;

/** Cycles through the light, dark and system themes. */
export function ThemeButton() {
  const { colorScheme, setColorScheme } = useMantineColorScheme();
  const next = () => {
    setColorScheme(NEXT[colorScheme]);
  };
  useKeys("General", [{ key: "t", label: "Switch theme (light, dark, auto)", run: next }]);
  const label = `Theme: ${colorScheme}`;
  return (
    <Tooltip label={label}>
      <ActionIcon variant="subtle" color="gray" aria-label={label} onClick={next}>
        <span aria-hidden>{ICONS[colorScheme]}</span>
      </ActionIcon>
    </Tooltip>
  );
}
