// The phase of the option `conditions`, which lists the conditions of the actions that the model does not test.
import {
  createJudge,
  findConditions,
  formulaText,
  type Judgement,
  runTimeSliced,
} from '@synod/compiler/internal';
import type { Job } from './job.js';
import type { ConditionsResult } from './result.js';
import type { Search } from './search.js';

/** One for each condition, unless the phase was stopped. Undefined if it did not start. */
export type Judgements = readonly Judgement[] | undefined;

export async function judgeConditions(job: Job, { explored, left = 0 }: Search): Promise<Judgements> {
  const { model, source, host, deadline, options } = job;
  const { nextAction } = model.lowered;
  if (nextAction === undefined || explored === undefined || explored.size === 0 || left > 0) return undefined;
  const judgements: Judgement[] = [];
  const judge = createJudge(nextAction, model, explored);
  const work = (function* () {
    for (const { formula } of findConditions(model.lowered, source.modules))
      judgements.push(yield* judge(formula));
    return true;
  })();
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
