import { openSpecification, readExecution, reportTrace } from '@synod/conformance';

/** Validates a trace against a module. Returns the first unmatched event with the reason, or undefined. */
export async function validate(module: string, trace: string): Promise<string | undefined> {
  const execution = await readExecution({ chunks: [trace], file: 'run.ndjson' });
  const model = await openSpecification({ spec: module });
  const { divergence } = reportTrace(execution, model, ['run.ndjson']);
  if (divergence === undefined) return undefined;
  const { first, prefixes } = divergence;
  const reasons = prefixes.flatMap(({ next }) => next.map(({ message }) => message));
  return `line ${first.line}: ${first.text}: ${reasons.join('; ')}`;
}
