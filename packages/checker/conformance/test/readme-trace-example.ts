import { openSpecification, readExecution, reportTrace } from '@synod/conformance';

/** Judges a trace by a module: the event that nothing matches and why, or nothing if it conforms. */
export async function judge(module: string, trace: string): Promise<string | undefined> {
  const execution = await readExecution({ chunks: [trace], file: 'run.ndjson' });
  const model = await openSpecification({ spec: module });
  const { divergence } = reportTrace(execution, model, ['run.ndjson']);
  if (divergence === undefined) return undefined;
  const { first, prefixes } = divergence;
  const why = prefixes.flatMap(({ next }) => next.map(({ message }) => message));
  return `line ${first.line}: ${first.text}: ${why.join('; ')}`;
}
