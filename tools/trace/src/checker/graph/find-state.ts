import type { StateGraph } from '@synod/spec';
import { InputError, key, parseState, parseValue } from '@synod/tla';

/** The place of a state in an order: the number given, or the first that has the values given. */
export function findState(graph: StateGraph, order: Int32Array, wanted: string): number {
  if (/^\d+$/.test(wanted.trim())) {
    const index = Number(wanted);
    if (index < order.length) return index;
    throw new InputError(
      'no-state',
      `there is no state ${wanted}; states are numbered from 0 to ${order.length - 1}`,
    );
  }
  const conditions = parseState(wanted).map(({ name, text }) => {
    const variable = graph.variables.indexOf(name);
    if (variable < 0) {
      throw new InputError(
        'no-variable',
        `${name} is not a variable; the variables are ${graph.variables.join(', ')}`,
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
