import { streamBatches, type TraceReport } from '@synod/conformance/internal';
import { openProject } from '@synod/models/internal';
import { validateObserved } from '../../src/observed/validate.js';

/** Validates the files of one run, given as texts. */
export function validateTexts(spec: string, texts: readonly string[]): Promise<TraceReport> {
  const sources = texts.map((text, at) => {
    const file = `${at}.ndjson`;
    return { file, open: () => streamBatches({ chunks: [text], file, part: true }) };
  });
  const context = { openProject: () => openProject(undefined), expired: () => false, progress: () => {} };
  return validateObserved(spec, sources, { together: true }, context);
}

/** The events of a script such as `Vote a a 1; Buffer a 1 [[1,"x"]]`. */
export function eventsOf(script: string): { readonly action: unknown; readonly params: unknown[] }[] {
  return script.split(/;\s+/).map((line) => {
    const [action, ...params] = line
      .split(' ')
      .map((word): unknown => (/^[a-z]/i.test(word) ? word : JSON.parse(word)));
    return { action, params };
  });
}

export function fileOf(header: object, events: readonly object[]): string {
  return [{ trace: 1, ...header }, ...events].map((line) => `${JSON.stringify(line)}\n`).join('');
}

/** Validates a script as one totally ordered file. */
export function validateScript(
  script: string,
  constants: object = {},
  spec: string = 'ObservedRaft',
): Promise<TraceReport> {
  const header = { spec, order: 'total', constants: { Voters: ['a', 'b', 'c'], ...constants } };
  return validateTexts(spec, [fileOf(header, eventsOf(script))]);
}

/** `conforms`, the violated rule, or why the result is inconclusive. */
export function outcomeOf({ divergence, reason, verdict }: TraceReport): string {
  return divergence?.rule?.name ?? reason ?? verdict;
}
