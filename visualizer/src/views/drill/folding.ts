import { useSessionStorage } from "@mantine/hooks";
import { useState } from "react";
import { useChannel } from "../../state/channel";
import { useSandbox } from "../../state/sandbox";

interface Foldable {
  readonly isOpen: boolean;
  readonly setOpen: (isOpen: boolean) => void;
}

/**
 * Which of the terminal and the channel are open. In a wide window, they share a row, which folds
 * as a whole. In a narrow one, the channel takes the place of the tabs.
 */
export function useFolding(isWide: boolean, demand: Demand | undefined) {
  const { isDrill, isOver } = useSandbox();
  const channel = useChannelPane(isDrill && isWide && !isOver);
  const terminal = useTerminalPane(demand);
  const isChannelBeside = channel.isOpen && isWide;
  const row: Foldable = {
    isOpen: terminal.isOpen || isChannelBeside,
    setOpen: (isOpen) => {
      terminal.setOpen(isOpen);
      if (!isOpen && isChannelBeside) {
        channel.setOpen(false);
      }
    },
  };
  return { channel, terminal: row, isChannelBeside, isChannelInstead: channel.isOpen && !isWide };
}

/** The channel opens by itself where it fits beside the terminal, once there is someone to talk to. */
function useChannelPane(fits: boolean): Foldable {
  const { isHosted } = useSandbox();
  const [choice, setOpen] = useState<boolean>();
  const hasStakeholder = useChannel().data?.messages.some(({ kind }) => kind === "stakeholder");
  return { isOpen: choice ?? (fits && (isHosted || hasStakeholder === true)), setOpen };
}

/** What the workspace shows at the moment needs the terminal, or needs its room. */
export interface Demand {
  /** The user's choice overrides a demand until its name changes. */
  readonly name: string;
  readonly isOpen: boolean;
}

/** The terminal is folded until it is used, and then stays open, also after a reload. */
function useTerminalPane(demand: Demand | undefined): Foldable {
  const { id } = useSandbox();
  const [isChosen, choose] = useSessionStorage({
    key: `skew terminal open ${id}`,
    defaultValue: false,
    getInitialValueInEffect: false,
  });
  const [overridden, override] = useState<string>();
  const isOpen = demand && demand.name !== overridden ? demand.isOpen : isChosen;
  return {
    isOpen,
    setOpen: (wanted) => {
      if (wanted !== isChosen) {
        choose(wanted);
      }
      override(demand?.name);
    },
  };
}
