import { Button } from "@mantine/core";
import { Component, type ReactNode } from "react";
import { Empty } from "../widgets/empty";

/**
 * Keeps the frame when a view breaks. Mostly the server was renewed meanwhile, and no longer has the
 * parts that this page would load.
 */
export class Boundary extends Component<{ children: ReactNode }, { isBroken: boolean }> {
  override state = { isBroken: false };

  static getDerivedStateFromError() {
    return { isBroken: true };
  }

  override render() {
    return this.state.isBroken ? (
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
