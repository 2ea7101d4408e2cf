import type { Engine, Lowered } from '@synod/compiler';
import { describeFormula, isPureLiveness } from '@synod/compiler/internal';
import type { SpaceProperty } from './state-space.js';

/**
 * The properties of a compiled specification, evaluated by state ID.
 *
 * @param words returns a state in the engine's encoding, in a buffer that the next call may overwrite
 */
export function engineProperties(
  engine: Engine,
  lowered: Lowered,
  words: (state: number) => Int32Array,
): readonly SpaceProperty[] {
  const before = new Int32Array(engine.width);
  return engine.properties.map(({ name, initial, always, step }, index): SpaceProperty => {
    const parts = lowered.properties[index] as Lowered['properties'][number];
    const unsupported = parts.temporal.find((part) => !isPureLiveness(part, lowered.lowering));
    return {
      name,
      initial: parts.initial.length === 0 ? undefined : (state) => initial(words(state), 0),
      always: always && ((state) => always(words(state), 0)),
      step:
        step &&
        ((from, to) => {
          // Every behaviour may stutter, and TLC does not evaluate the action on a stuttering step either.
          if (from === to) return true;
          before.set(words(from));
          return step(before, 0, words(to), 0);
        }),
      hasLiveness: parts.temporal.length > 0,
      unsupported: unsupported && describeFormula(unsupported),
    };
  });
}
