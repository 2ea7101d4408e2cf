// Bridges the differences between fast-check 4 and 5. The types are those of version 4.
import { InputError } from '@synod/tla';
import * as fc from 'fast-check';

// The peer dependency admits every version, because npm would otherwise refuse to install Synod beside an older one.
if (!(Number.parseInt(fc.__version, 10) >= 4)) {
  throw new InputError(
    'peer-version',
    `synod/conformance/fast-check needs fast-check 4 or later, but found ${fc.__version}; run "npm install --save-dev fast-check@4"`,
  );
}

/** Exports that only version 5 has. */
interface Version5Exports {
  defaultReporter(): fc.Plugin<unknown>;
}

/** Wraps shrink candidates: version 4 needs a Stream, and version 5 takes an iterator. */
export function toShrinkStream<T>(values: IterableIterator<fc.Value<T>>): fc.Stream<fc.Value<T>> {
  return 'Stream' in fc ? new fc.Stream(values) : (values as fc.Stream<fc.Value<T>>);
}

/**
 * Runs a property and passes the result to `onResult`, which throws to fail. Version 5 exposes results only to plugins.
 */
export async function runProperty<T>(
  property: fc.IAsyncProperty<T>,
  parameters: fc.Parameters<T>,
  onResult: (details: fc.RunDetails<T>) => Promise<void>,
): Promise<void> {
  if ('check' in fc) return onResult(await fc.check(property, parameters));
  const { assert, readConfigureGlobal } = fc as typeof import('fast-check');
  const { plugins = [] } = { ...readConfigureGlobal(), ...parameters };
  // The first plugin that throws determines the error. The user's plugins run first, then ours, then fast-check's own.
  return assert(property, { ...parameters, plugins: [...plugins, () => ({ onAllRunsComplete: onResult })] });
}

/** Returns fast-check's default report for a failure. */
export async function defaultReport<T>(details: fc.RunDetails<T>): Promise<string | undefined> {
  if ('asyncDefaultReportMessage' in fc) return fc.asyncDefaultReportMessage(details);
  const { onAllRunsComplete } = (fc as unknown as Version5Exports).defaultReporter()(0, new Map());
  try {
    await onAllRunsComplete?.(details as fc.RunDetails<unknown>);
    return undefined;
  } catch (error) {
    return (error as Error).message;
  }
}

/** Whether a run exceeded fast-check's `timeout`. That error has no class or code. */
export function isRunTimeout(error: unknown): boolean {
  return error instanceof Error && error.message.startsWith('Property timeout');
}
