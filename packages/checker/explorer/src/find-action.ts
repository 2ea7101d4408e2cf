import type { Engine, PathState } from '@synod/compiler';
import type { Label } from '@synod/spec';
import { EvaluationError, InputError } from '@synod/tla';

/** The first action that leads from one state to another. Evaluation errors in later actions are ignored. */
export function findAction(engine: Engine, from: PathState, to: PathState): Label | undefined {
  if (!engine.encode(to)) return undefined;
  const target = engine.successor.slice();
  if (!engine.encode(from)) return undefined;
  let label: Label | undefined;
  try {
    engine.next(engine.successor.slice(), 0, (labelId) => {
      if (label !== undefined || labelId < 0) return;
      if (engine.successor.every((word, index) => word === target[index])) label = engine.label(labelId);
    });
  } catch (error) {
    // An action that reads `TLCGet("level")` cannot be evaluated after the search, so its step stays unlabeled.
    const isUnsupported = error instanceof InputError && error.code === 'tla-unsupported';
    if (!(isUnsupported || error instanceof EvaluationError || error instanceof RangeError)) throw error;
  }
  return label;
}
