import type { Path, StateValues } from '@synod/conformance';
import type { ExplainedDivergence } from '@synod/conformance/text/internal';
import { key } from '@synod/tla';

/** Converts a divergence to JSON data. The field `decides` lists the TLA+ conjuncts that explain the divergence. */
export function divergenceJson({ divergence, conjuncts, abstractStep }: ExplainedDivergence): unknown {
  const plain = Object.entries(divergence).map(([field, value]: [string, unknown]) => [
    field,
    fieldJson(field, value),
  ]);
  return { ...Object.fromEntries(plain), decides: conjuncts, abstractStep };
}

function fieldJson(field: string, value: unknown): unknown {
  switch (field) {
    case 'path':
      return pathJson(value as Path);
    case 'label':
      return (value as { key: string }).key;
    case 'expectedTargets':
    case 'actualTargets':
    case 'compiledTargets':
      return (value as readonly StateValues[]).map(stateJson);
    case 'state':
    case 'target':
    case 'mappedFrom':
    case 'mappedTo':
      return stateJson(value as StateValues);
    default:
      return value;
  }
}

function pathJson({ initial, steps }: Path): unknown {
  return {
    initial: stateJson(initial),
    steps: steps.map(({ label, state }) => ({ step: label.key, state: stateJson(state) })),
  };
}

/** Converts a state to an object that maps each variable to its canonical text. */
export function stateJson(state: StateValues): { readonly [variable: string]: string } {
  return Object.fromEntries(Object.entries(state).map(([variable, value]) => [variable, key(value)]));
}
