import { Button } from "@mantine/core";
import { Component, type ReactNode } from "react";
import { Empty } from "../widgets/empty";

/** Keeps the frame when a view fails, usually because a server upgrade removed its chunk. */
export class Boundary extends Component<{ children: ReactNode }, { hasError: boolean }> {
  override state = { hasError: false };

  static getDerivedStateFromError() {
    return { hasError: true };
  }

  override render() {
    return this.state.hasError ? (
      <Empty title="This view failed to load">
        <p>The server may have been upgraded. Sandboxes are not affected.</p>
        <Button
          size="xs"
          onClick={() => {
            location.reload();
          }}
        >
          Reload
        </Button>
      </Empty>
    ) : (
      this.props.children
    );
  }
}
