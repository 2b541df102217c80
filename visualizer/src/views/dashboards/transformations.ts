import {
  type DataFrame,
  type DataTransformerConfig,
  type DataTransformerInfo,
  standardTransformers,
  standardTransformersRegistry,
  transformDataFrame,
} from "@grafana/data";
import type { PanelContent } from "./schema";

/** These produce frames that no supported panel can draw. */
const EXCLUDED = ["groupToNestedTable", "histogram"];

standardTransformersRegistry.setInit(() =>
  // oxlint-disable-next-line typescript/no-deprecated -- the only export outside of Grafana itself
  [...new Set<DataTransformerInfo>(Object.values(standardTransformers))]
    .filter(({ id }) => !EXCLUDED.includes(id))
    .map((transformer) => ({
      id: transformer.id,
      name: transformer.name,
      aliasIds: transformer.aliasIds ?? [],
      transformation: () => Promise.resolve(transformer),
      editor: () => null,
      imageDark: "",
      imageLight: "",
    })),
);

type Transformations = PanelContent["transformations"];

/** Throws for a transformation that Grafana's library would silently skip. */
export function checkTransformations(transformations: Transformations): void {
  const unknown = transformations.find(({ id }) => !standardTransformersRegistry.getIfExists(id));
  if (unknown) {
    throw new Error(`The transformation "${unknown.id}" is not supported.`);
  }
}

export function transform(
  frames: DataFrame[],
  transformations: Transformations,
): Promise<DataFrame[]> {
  return new Promise((resolve, reject) => {
    transformDataFrame(transformations as DataTransformerConfig[], frames).subscribe({
      next: resolve,
      error: (error: Error) => {
        reject(new Error(`A transformation failed: ${error.message}`));
      },
    });
  });
}
