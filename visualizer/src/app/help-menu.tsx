import { ActionIcon, Menu, useMantineColorScheme } from "@mantine/core";
import { absoluteUrl } from "../base/base-path";
import { useKeys } from "../state/keys";
import { showKeyHelp } from "./key-help";

const THEMES = [
  { scheme: "light", title: "Light", next: "dark" },
  { scheme: "dark", title: "Dark", next: "auto" },
  { scheme: "auto", title: "As the system", next: "light" },
] as const;

/** The manual, the keyboard shortcuts and the choice of a theme. */
export function HelpMenu() {
  const { colorScheme, setColorScheme } = useMantineColorScheme();
  useKeys("General", [
    {
      key: "t",
      label: "Switch theme (light, dark, auto)",
      run: () => {
        setColorScheme(THEMES.find(({ scheme }) => scheme === colorScheme)?.next ?? "auto");
      },
    },
  ]);
  return (
    <Menu position="bottom-end" width={200}>
      <Menu.Target>
        <ActionIcon variant="subtle" color="gray" aria-label="Help and theme">
          <svg aria-hidden width={18} height={18} fill="none" stroke="var(--dim)" strokeWidth={1.4}>
            <circle cx={9} cy={9} r={7.5} />
            <path d="M6.8 7a2.2 2.2 0 1 1 3.2 2c-.7.4-1 .8-1 1.6M9 12v1.4" />
          </svg>
        </ActionIcon>
      </Menu.Target>
      <Menu.Dropdown>
        <Menu.Item component="a" href={absoluteUrl("/manual/")} target="_blank">
          Manual
        </Menu.Item>
        <Menu.Item rightSection={<kbd aria-hidden>?</kbd>} onClick={showKeyHelp}>
          Keyboard shortcuts
        </Menu.Item>
        <Menu.Divider />
        <Menu.Label>Theme</Menu.Label>
        {THEMES.map(({ scheme, title }) => (
          <Menu.Item
            key={scheme}
            aria-current={scheme === colorScheme ? "true" : undefined}
            rightSection={scheme === colorScheme ? "✓" : undefined}
            onClick={() => {
              setColorScheme(scheme);
            }}
          >
            {title}
          </Menu.Item>
        ))}
      </Menu.Dropdown>
    </Menu>
  );
}
