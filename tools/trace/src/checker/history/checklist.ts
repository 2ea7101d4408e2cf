import { Checklist, type Conclusion, type Remark, type RemarkOptions } from '@synod/checklist/internal';
import type { Linearizable } from '@synod/linearizable';
import type { HistoryResult } from './check-file.js';
import { inconclusiveReason } from './report.js';

/** Concludes the check of one history. An error means that the file could not be read. */
export function concludeHistory(
  file: string,
  result: HistoryResult | Error,
  { deny }: RemarkOptions,
): Conclusion {
  const check = { kind: 'history', name: file } as const;
  const checklist = new Checklist([check]);
  if (result instanceof Error) checklist.leaveUndecided(check, result.message);
  else {
    if (result.verdict.type === 'not-linearizable') checklist.fail(check);
    else if (result.verdict.type === 'linearizable') passResults(checklist, result, result.verdict);
    else checklist.leaveUndecided(check, inconclusiveReason(result) ?? '');
    waiveUnused(checklist, result);
  }
  return checklist.conclude({ deny });
}

function passResults(
  checklist: Checklist,
  { file, model }: HistoryResult,
  { operations, unknown, results }: Linearizable,
): void {
  const check = { kind: 'history', name: file } as const;
  const { compared = 0, total = 0, firstIgnored } = results ?? {};
  const cause = `the ${model} model ignores a part of the arguments or the result of ${JSON.stringify(firstIgnored?.f)}${onLine(firstIgnored?.line)}`;
  if (operations === unknown) checklist.remark(check, 'no-responses');
  else if (compared > 0) {
    const shortfall = { remark: 'uncompared-results', cause } as const;
    checklist.pass(check, { unit: 'compared results', count: compared, total, shortfall });
  } else {
    checklist.remark(check, 'no-responses', 'no result was compared');
    if (total > 0) checklist.remark(check, 'uncompared-results', cause);
  }
}

function waiveUnused(
  checklist: Checklist,
  { file, history, model, falsyStates, hasMutatedState }: HistoryResult,
): void {
  const waive = (name: string, waiver: Remark): void => {
    checklist.add({ kind: 'comparison', name });
    checklist.remark({ kind: 'comparison', name }, waiver);
  };
  for (const { field, line } of history.unusedFields ?? [])
    waive(
      `the field ${JSON.stringify(field)}${onLine(line)} of ${file}`,
      field === 'time' ? 'unused-timestamps' : 'unused-fields',
    );
  for (const state of falsyStates)
    waive(`the results for which the ${model} model returned ${String(state)}`, 'null-state');
  if (hasMutatedState) waive(`the states of the ${model} model`, 'mutated-state');
}

function onLine(line: number | undefined): string {
  return line === undefined ? '' : ` on line ${line}`;
}
