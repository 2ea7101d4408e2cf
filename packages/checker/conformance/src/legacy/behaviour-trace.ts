import { eventLine, headerLine, type SpaceBehaviour, stateJson } from '@synod/model-testing/internal';
import type { Model } from '@synod/state-space/internal';

/** Returns the lines of a trace that records every state of the behaviour in full (docs/reference/trace-format.md). */
export function behaviourTrace(
  model: Pick<Model, 'spec' | 'space'>,
  { start, steps }: SpaceBehaviour,
): readonly string[] {
  const { space } = model;
  return [
    headerLine(model, stateJson(space, start)),
    ...steps.map(({ label, to }) => eventLine(space, label, stateJson(space, to))),
  ];
}
