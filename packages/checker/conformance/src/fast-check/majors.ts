// The differences between the versions 4 and 5 of fast-check. The types are those of version 4.
import * as fc from 'fast-check';

/** An export of version 5 alone. */
interface Later {
  defaultReporter(): fc.Plugin<unknown>;
}

/** The smaller values that an arbitrary gives: a stream until version 4, then an iterator. */
export function smaller<T>(values: IterableIterator<fc.Value<T>>): fc.Stream<fc.Value<T>> {
  return 'Stream' in fc ? new fc.Stream(values) : (values as fc.Stream<fc.Value<T>>);
}

/** Runs a property, and hands the result to a function that throws if it is to fail. Version 5 tells results to plugins only. */
export async function checked<T>(
  property: fc.IAsyncProperty<T>,
  parameters: fc.Parameters<T>,
  judge: (details: fc.RunDetails<T>) => Promise<void>,
): Promise<void> {
  if ('check' in fc) return judge(await fc.check(property, parameters));
  const { assert, readConfigureGlobal } = fc as typeof import('fast-check');
  const { plugins = [] } = { ...readConfigureGlobal(), ...parameters };
  // Of all plugins that throw, the first is heard: one of the user, then this one, then fast-check's own.
  return assert(property, { ...parameters, plugins: [...plugins, () => ({ onAllRunsComplete: judge })] });
}

/** The text in which fast-check itself reports a failure. */
export async function ownReport<T>(details: fc.RunDetails<T>): Promise<string | undefined> {
  if ('asyncDefaultReportMessage' in fc) return fc.asyncDefaultReportMessage(details);
  const { onAllRunsComplete } = (fc as unknown as Later).defaultReporter()(0, new Map());
  try {
    await onAllRunsComplete?.(details as fc.RunDetails<unknown>);
    return undefined;
  } catch (error) {
    return (error as Error).message;
  }
}
