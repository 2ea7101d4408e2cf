import { fieldName, type Type } from './type.js';
import type { Writer } from './writer.js';

/** Generates an expression of a type. This is {@link expression}, passed as a parameter to avoid an import cycle. */
export type Write = (writer: Writer, type: Type) => string;

/** The strings that expressions use. The module lists them in this order, so that TLC orders them alphabetically. */
export const stringsInOrder: readonly string[] = ['"s1"', '"s2"', '"s3"'];
/** The model values that expressions use. */
export const modelValuesInOrder: readonly string[] = ['m1', 'm2', 'm3'];

/** The simplest expressions of a type. */
export function leaf(writer: Writer, type: Type, write: Write): string {
  const { random } = writer;
  const several = (of: Type, maxCount: number): string =>
    Array.from({ length: random.below(maxCount + 1) }, () => write(writer, of)).join(', ');
  switch (type.kind) {
    case 'integer':
      return random.pick(['0', '1', '2', '3', '4', '(-1)', '(-3)', '7']);
    case 'boolean':
      return random.pick(['TRUE', 'FALSE']);
    case 'string':
      return random.pick(stringsInOrder);
    case 'model value':
      return random.pick(modelValuesInOrder);
    case 'set':
      if (type.of.kind === 'integer' && random.below(2) === 0)
        return random.pick(['(0..2)', '(1..3)', '(2..1)']);
      return `{${several(type.of, 3)}}`;
    case 'sequence':
      return `<<${several(type.of, 3)}>>`;
    case 'pair':
      return `<<${write(writer, type.left)}, ${write(writer, type.right)}>>`;
    case 'record':
      return `[${type.fields.map((field, index) => `${fieldName(index)} |-> ${write(writer, field)}`).join(', ')}]`;
    case 'function': {
      const entry = (): string => `${write(writer, type.from)} :> ${write(writer, type.to)}`;
      return `(${Array.from({ length: 1 + random.below(2) }, entry).join(' @@ ')})`;
    }
  }
}
