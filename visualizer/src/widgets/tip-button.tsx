import { Tooltip } from "@mantine/core";
import { useDisclosure, useWindowEvent } from "@mantine/hooks";
import { type ComponentProps, type ReactNode, useId } from "react";

/** Shows a tip on hover, focus or tap. Escape hides it. */
export function TipButton({ tip, ...button }: { tip: ReactNode } & ComponentProps<"button">) {
  const [isOpen, { open, close }] = useDisclosure();
  const id = useId();
  useWindowEvent("keydown", ({ key }) => {
    if (key === "Escape") {
      close();
    }
  });
  return (
    <Tooltip label={<span id={id}>{tip}</span>} opened={isOpen} multiline maw={300} withArrow>
      <button
        type="button"
        {...button}
        aria-describedby={isOpen ? id : undefined}
        onMouseEnter={open}
        onFocus={open}
        onClick={open}
        onMouseLeave={close}
        onBlur={close}
      />
    </Tooltip>
  );
}
