import { ITEM } from "./yaml-path";

/** As much of JSON Schema as the schema of scenarios needs. */
export interface Schema {
  readonly $ref?: string;
  readonly $defs?: Readonly<Record<string, Schema>>;
  readonly description?: string;
  readonly properties?: Readonly<Record<string, Schema>>;
  readonly additionalProperties?: Schema | boolean;
  readonly items?: Schema;
  readonly oneOf?: readonly Schema[];
  readonly enum?: readonly unknown[];
  readonly examples?: readonly unknown[];
}

export interface Choice {
  readonly label: string;
  readonly info: string;
}

/** The fields that can stand at a place, with what they mean. */
export function fieldsAt(root: Schema, path: readonly string[]): Choice[] {
  return reach(root, path).flatMap(({ properties = {} }) =>
    Object.entries(properties).map(([label, { description = "" }]) => ({
      label,
      info: description,
    })),
  );
}

/** The values that a field can have, where these are few. */
export function valuesAt(root: Schema, path: readonly string[]): Choice[] {
  return reach(root, path).flatMap(({ enum: values = [], examples = [] }) =>
    [...values, ...examples].map((value) => ({ label: String(value), info: "" })),
  );
}

/** All schemas that may describe what stands at a place. */
function reach(root: Schema, path: readonly string[]): Schema[] {
  return path.reduce(
    (places, step) => places.flatMap((place) => alternatives(root, next(place, step))),
    alternatives(root, root),
  );
}

function next(schema: Schema, step: string): Schema | undefined {
  if (step === ITEM) {
    return schema.items;
  }
  const others = schema.additionalProperties;
  return schema.properties?.[step] ?? (typeof others === "object" ? others : undefined);
}

/** A schema without references and choices. */
function alternatives(root: Schema, schema: Schema | undefined): Schema[] {
  if (!schema) {
    return [];
  }
  if (schema.$ref !== undefined) {
    return alternatives(root, root.$defs?.[schema.$ref.replace("#/$defs/", "")]);
  }
  return schema.oneOf ? schema.oneOf.flatMap((each) => alternatives(root, each)) : [schema];
}
