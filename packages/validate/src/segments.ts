import { statSync } from 'node:fs';
import { InputError } from '@synod/tla';
import { rejectOptions } from '@synod/tla/internal';
import type { TraceReport } from '@synod/trace-validation/internal';
import type { ValidationContext } from './context.js';
import type { Settings } from './options.js';
import { traceFiles } from './trace-files.js';
import { untilStopped } from './until-stopped.js';

/** Whether the options ask to follow a cluster's trace directories, which may still be empty. */
export function followsDirectories(paths: readonly string[], { follow, together }: Settings): boolean {
  return follow === true && together === true && paths.every(isDirectory);
}

/** Validates the rotating traces of `synod serve --trace`. With `follow`, it runs until it is stopped. */
export async function validateRotatingTraces(
  paths: readonly string[],
  context: ValidationContext,
): Promise<readonly TraceReport[]> {
  const { options, search, progress, host } = context;
  const { model, graph, spec, map, ballots, invariants, engine = 'window', onWarning = () => {} } = options;
  if ((model ?? graph ?? spec ?? map ?? ballots) !== undefined || engine !== 'window' || invariants === true)
    rejectOptions(
      'the traces of "synod serve" have their own specifications: omit --model, --graph, --spec, --map, --ballots, --engine and --invariants',
    );
  // Loaded on demand, because it imports the transcribed specifications.
  const { validateSegments } = await import('@synod/monitors/internal');
  const common = { list: () => paths.flatMap(listFiles), progress };
  const reports = await (options.follow === true
    ? untilStopped(context, ({ signal }) =>
        validateSegments(host.openProject, { ...common, follow: signal, onGap: onWarning }),
      )
    : validateSegments(host.openProject, { ...common, expired: search.expired }));
  return reports.map((report) => (report.files.length > 0 ? report : { ...report, files: paths }));
}

function isDirectory(path: string): boolean {
  return statSync(path, { throwIfNoEntry: false })?.isDirectory() === true;
}

/** Lists trace files. An empty or deleted directory is not an error, because the cluster may still be running. */
function listFiles(path: string): readonly string[] {
  try {
    return traceFiles([path]).files;
  } catch (error) {
    if (error instanceof InputError && error.code === 'no-traces') return [];
    throw error;
  }
}
