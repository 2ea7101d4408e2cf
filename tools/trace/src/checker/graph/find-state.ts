import type { StateGraph } from '@synod/spec';
import { InputError, key, parseState, parseValue } from '@synod/tla';

/** Returns a state's index in `order`. `selector` is a state number, or variable values (the first match is used). */
export function findState(graph: StateGraph, order: Int32Array, selector: string): number {
  if (/^\d+$/.test(selector.trim())) {
    const index = Number(selector);
    if (index < order.length) return index;
    throw new InputError(
      'no-state',
      `state ${selector} does not exist; states are numbered from 0 to ${order.length - 1}`,
    );
  }
  const conditions = parseState(selector).map(({ name, text }) => {
    const variable = graph.variables.indexOf(name);
    if (variable < 0) {
      throw new InputError(
        'no-variable',
        `unknown variable ${name}; the variables are ${graph.variables.join(', ')}`,
      );
    }
    return { variable, value: key(parseValue(text)) };
  });
  const index = order.findIndex((state) => {
    const values = graph.values(state).map(key);
    return conditions.every(({ variable, value }) => values[variable] === value);
  });
  if (index < 0) throw new InputError('no-state', 'no reachable state has these values');
  return index;
}
