import type { Engine, Lowered } from '@synod/compiler';
import { isPureLiveness, misplacedInvariant, readsTlcGet } from '@synod/compiler/internal';
import { EvaluationError, InputError } from '@synod/tla';
import { monitorOf } from './progression.js';
import type { SpaceProperty } from './state-space.js';
import { Stopwatch } from './stopwatch.js';

/**
 * The properties of a compiled specification, evaluated by state ID.
 *
 * @param words returns a state in the engine's encoding, in a buffer that the next call may overwrite
 */
export function engineProperties(
  engine: Engine,
  lowered: Lowered,
  words: (state: number) => Int32Array,
  stopwatch: Stopwatch = new Stopwatch(),
): readonly SpaceProperty[] {
  const before = new Int32Array(engine.width);
  return engine.properties.map(({ name, initial, always, step }, index): SpaceProperty => {
    const parts = lowered.properties[index] as Lowered['properties'][number];
    const { monitor, remainder } = temporalParts(parts, engine, lowered, words);
    const formula = `the property ${name}`;
    return {
      name,
      initial: parts.initial.length === 0 ? undefined : (state) => initial(words(state), 0),
      always: always && stopwatch.timed(formula, (state: number) => always(words(state), 0)),
      step:
        step &&
        stopwatch.timed(formula, (from: number, to: number) => {
          // Every behaviour may stutter, and TLC does not evaluate the action on a stuttering step either.
          if (from === to) return true;
          before.set(words(from));
          return step(before, 0, words(to), 0);
        }),
      monitor: monitor && {
        ...monitor,
        start: stopwatch.timed(formula, monitor.start),
        next: stopwatch.timed(formula, monitor.next),
      },
      remainder,
    };
  });
}

function temporalParts(
  property: Lowered['properties'][number],
  engine: Engine,
  lowered: Lowered,
  words: (state: number) => Int32Array,
): Pick<SpaceProperty, 'monitor' | 'remainder'> {
  const { name, span, initial, always, steps, temporal } = property;
  const { lowering } = lowered;
  const place = `${span.file}, line ${span.line}`;
  if (temporal.length === 0) {
    if (misplacedInvariant(property, lowered) === undefined) return {};
    const reason = `it is a state predicate (${place}), so it was checked only in the initial states. List it under INVARIANT, or write []${name}`;
    return { remainder: { waiver: 'initial-states-only', reason } };
  }
  if (temporal.every((part) => isPureLiveness(part, lowering))) {
    const hasSafety = initial.length + always.length + steps.length > 0;
    const reason = 'only the safety part was checked, because a finite trace cannot violate liveness';
    return { remainder: { waiver: 'finite-trace', ...(hasSafety && { reason }) } };
  }
  try {
    const behaviour = temporal.some((part) => readsTlcGet(part, 'queue')) ? undefined : engine.behaviour?.();
    const formula = behaviour?.liveness.find((other) => other.name === name)?.formula;
    const monitor = behaviour && formula && monitorOf(formula, behaviour.atoms, words);
    if (monitor?.isComplete === true) return { monitor };
    const reason = `a finite trace cannot decide ${monitor ? 'all of ' : ''}it (${place}); "synod check" of the model does`;
    return { monitor, remainder: { waiver: 'finite-trace', reason } };
  } catch (error) {
    if (!(error instanceof EvaluationError || error instanceof InputError)) throw error;
    const reason = `its temporal part (${place}) cannot be evaluated along a trace: ${error.message}`;
    return { remainder: { waiver: 'needs-search', reason } };
  }
}
