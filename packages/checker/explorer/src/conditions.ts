// The phase of the option `conditions`, which lists the conditions of the actions that the model does not test.
import {
  findConditions,
  formulaText,
  type Judgement,
  judgeAll,
  runTimeSliced,
} from '@synod/compiler/internal';
import type { Job } from './job.js';
import type { ConditionsResult } from './result.js';
import type { Search } from './search.js';

/** By the index of the condition, with gaps if the phase was stopped. Undefined if it did not start. */
export type Judgements = readonly (Judgement | undefined)[] | undefined;

export async function judgeConditions(job: Job, { explored, left = 0 }: Search): Promise<Judgements> {
  const { model, source, host, deadline, options } = job;
  const { nextAction } = model.lowered;
  if (nextAction === undefined || explored === undefined || explored.size === 0 || left > 0) return undefined;
  const judgements: (Judgement | undefined)[] = [];
  const conditions = findConditions(model.lowered, source.modules).map(({ formula }) => formula);
  const work = judgeAll(conditions, nextAction, model, explored, judgements);
  const stop = { deadline, ...(options.signal && { signal: options.signal }) };
  await host.aroundSearch((onInterrupt) =>
    runTimeSliced(
      { ...stop, onInterrupt },
      (slice) => slice(),
      () => work.next().value,
    ),
  );
  return judgements;
}

export function conditionsResult({ model, source }: Job, judgements: Judgements): ConditionsResult {
  const conditions = findConditions(model.lowered, source.modules);
  const untested = conditions.flatMap(({ formula, definition }, index) => {
    const values = judgements?.[index];
    if (typeof values !== 'object' || values.length === 0) return [];
    const { file, line, column } = formula.span;
    return { text: formulaText(formula), place: { file, line, column }, definition, values };
  });
  const reasons = conditions
    .map((_, index) => (judgements ? (judgements[index] ?? 'the run was stopped') : noSearch))
    .filter((item) => typeof item === 'string');
  return { total: conditions.length, untested, undecided: reasons.length, reason: reasons.at(-1) };
}

const noSearch = 'they are judged only after a complete search without a violation';
