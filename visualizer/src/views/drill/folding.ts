import { useSessionStorage } from "@mantine/hooks";
import { useState } from "react";
import { useChannel } from "../../state/channel";
import { useSandbox } from "../../state/sandbox";

export interface Foldable {
  readonly isOpen: boolean;
  readonly setOpen: (isOpen: boolean) => void;
}

/** The channel opens by itself where it fits beside the terminal, once there is someone to talk to. */
export function useChannelPane(fits: boolean): Foldable {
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
export function useTerminalPane(demand: Demand | undefined): Foldable {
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
