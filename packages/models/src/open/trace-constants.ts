import { headerConstants } from '@synod/conformance/internal';
import type { Constants } from '@synod/spec';
import { nameOf, set, TlaSet, type TlaValue } from '@synod/tla';

/** The names that read back as untyped model values. A typed one, such as `a_1`, cannot be compared with `b_1`. */
const plainName = /^(?!._|(?:TRUE|FALSE)$)[A-Za-z]\w*$/;

/**
 * The constants in a trace's header, for instantiating a bundled specification. Values reach the evaluator, TLC and the
 * reports as TLA+ text, so a name such as `node-1` must be a string, and not a model value.
 */
export function traceConstants(...args: Parameters<typeof headerConstants>): Constants {
  return Object.fromEntries(
    Object.entries(headerConstants(...args)).map(([name, value]) => [name, readable(value)]),
  );
}

function readable(value: TlaValue): TlaValue {
  if (value instanceof TlaSet) return set(value.elements.map(readable));
  return typeof value === 'symbol' && !plainName.test(nameOf(value)) ? nameOf(value) : value;
}
