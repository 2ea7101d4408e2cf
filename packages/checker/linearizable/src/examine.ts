// Checks one history, and lists what a linearization leaves in doubt.
import { type Remark, remarkOn, type Unchecked } from '@synod/checklist/internal';
import { unobservedWrites } from './accesses.js';
import { type Limits, type Linearizable, searchHistory, type Verdict } from './check.js';
import type { HistoryEvent } from './history.js';
import type { Model } from './model.js';
import { type Inspector, isTrusted, observeModel } from './observe-model.js';
import type { UnusedField } from './read/unused-fields.js';

export interface Examined {
  readonly verdict: Verdict;
  readonly unchecked: readonly Unchecked[];
  /** Why the history examined nothing. That is a doubt only if no other history of the command examined something. */
  readonly emptiness?: Unchecked | undefined;
}

const remark = (name: string, key: Remark, reason?: string): Unchecked =>
  remarkOn({ kind: 'comparison', name }, key, reason);

const onLine = (line: number | undefined): string => (line === undefined ? '' : ` on line ${line}`);

/** @param name what the remarks call the history */
export function examineHistory(
  name: string,
  events: readonly HistoryEvent[],
  model: Model,
  { inspector, ...limits }: Limits & { readonly inspector?: Inspector },
): Examined {
  const observed = events.length === 0 || isTrusted(model) ? undefined : observeModel(model, { inspector });
  const verdict = searchHistory(events, observed?.model ?? model, limits);
  if (verdict.type !== 'unknown' && observed?.hasMutatedState() === true)
    return { verdict: { type: 'unknown', reason: 'doubt', message: mutatedMessage }, unchecked: [] };
  if (verdict.type !== 'linearizable') return { verdict, unchecked: [] };
  const unchecked = uncomparedResults(name, verdict, model);
  const suspects = [...(observed?.falsyStates ?? [])].map(String);
  // If the history also fits with these as rejections, it does not matter what the model means by them.
  const rejecting = (): Model => observeModel(model, { inspector, rejectsSuspects: true }).model;
  if (suspects.length > 0 && searchHistory(events, rejecting(), limits).type !== 'linearizable')
    unchecked.push(
      remark(`the results for which the ${model.name} model returned ${suspects.join(' or ')}`, 'null-state'),
    );
  const unobserved = unobservedWrites(events, observed?.model ?? model);
  return { verdict, unchecked, emptiness: emptinessOf(name, verdict, unobserved) };
}

const mutatedMessage = '"step" changes its state in place, so any verdict may be wrong; return a copy';

function uncomparedResults(name: string, { results }: Linearizable, model: Model): Unchecked[] {
  if (results?.firstIgnored === undefined) return [];
  const {
    compared,
    total,
    firstIgnored: { f, line },
  } = results;
  const reason = `only ${compared} of ${total} compared results: the ${model.name} model ignores a part of the arguments or the result of ${JSON.stringify(f)}${onLine(line)}`;
  return [remarkOn({ kind: 'history', name }, 'uncompared-results', reason)];
}

function emptinessOf(
  name: string,
  { operations, unknown, results }: Linearizable,
  doubt: string | undefined,
): Unchecked | undefined {
  const history = { kind: 'history', name } as const;
  if (operations === unknown) return remarkOn(history, 'no-responses');
  if (results?.compared === 0) return remarkOn(history, 'no-responses', 'no result was compared');
  return doubt === undefined ? undefined : remark(`the writes of ${name}`, 'unobserved-writes', doubt);
}

export function unusedFieldRemark(
  name: string,
  { field, line }: Pick<UnusedField, 'field'> & { readonly line?: number | undefined },
): Unchecked {
  const key = field === 'time' ? 'unused-timestamps' : 'unused-fields';
  return remark(`the field ${JSON.stringify(field)}${onLine(line)} of ${name}`, key);
}
