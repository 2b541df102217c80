import { ActionIcon, Tooltip, useMantineColorScheme } from "@mantine/core";
import { useKeys } from "../state/keys";

const NEXT = { auto: "light", light: "dark", dark: "auto" } as const;
const SIGN = { auto: "◐", light: "○", dark: "●" } as const;

/** Light, dark, or as the machine has it. */
export function ThemeButton() {
  const { colorScheme, setColorScheme } = useMantineColorScheme();
  const next = () => {
    setColorScheme(NEXT[colorScheme]);
  };
  useKeys("General", [{ key: "t", does: "Switch theme (light, dark, auto)", run: next }]);
  const label = `Theme: ${colorScheme}`;
  return (
    <Tooltip label={label}>
      <ActionIcon variant="subtle" color="gray" aria-label={label} onClick={next}>
        <span aria-hidden>{SIGN[colorScheme]}</span>
      </ActionIcon>
    </Tooltip>
  );
}
