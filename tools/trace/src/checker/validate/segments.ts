import { statSync } from 'node:fs';
import type { TraceReport } from '@synod/conformance';
import { escapeInvisible } from '@synod/conformance/text';
import type { Project } from '@synod/models/internal';
import { InputError } from '@synod/tla';
import { terminalProgress } from '../../terminal/display.js';
import type { ValidateOptions } from './command.js';
import { searchOptions } from './executions.js';
import { traceFiles } from './trace-files.js';

/** Whether the command line uses `--follow --together` on a cluster's trace directories, which may still be empty. */
export function followsDirectories(paths: readonly string[], { follow, together }: ValidateOptions): boolean {
  return follow === true && together === true && paths.every(isDirectory);
}

/** Validates the rotating traces of `synod serve --trace`. With `--follow`, it runs until it is interrupted. */
export async function validateRotatingTraces(
  openProject: () => Promise<Project>,
  paths: readonly string[],
  options: ValidateOptions,
): Promise<readonly TraceReport[]> {
  const { model, graph, spec, map, ballots, invariants, engine = 'window', follow, timeout } = options;
  if (
    (model ?? graph ?? spec ?? map ?? ballots) !== undefined ||
    engine !== 'window' ||
    invariants === true
  ) {
    const message =
      'the traces of "synod serve" have their own specifications: omit --model, --graph, --spec, --map, --ballots, --engine and --invariants';
    throw new InputError('options', message);
  }
  // Loaded on demand, because it imports the transcribed specifications.
  const { validateSegments } = await import('@synod/models/internal');
  const progress = terminalProgress();
  const common = { list: () => paths.flatMap(listFiles), progress, expired: searchOptions(options).expired };
  const stop = new AbortController();
  const interrupt = (): void => stop.abort();
  const onGap = (message: string): void => {
    progress.done();
    console.error(`synod: warning: ${escapeInvisible(message)}`);
  };
  const timer = timeout === undefined ? undefined : setTimeout(interrupt, timeout * 1000);
  const validate = async (
    extraOptions: Partial<Parameters<typeof validateSegments>[1]>,
  ): Promise<readonly TraceReport[]> => {
    const reports = await validateSegments(openProject, { ...common, ...extraOptions });
    return reports.map((report) => (report.files.length > 0 ? report : { ...report, files: paths }));
  };
  try {
    if (follow !== true) return await validate({});
    process.once('SIGINT', interrupt);
    process.once('SIGTERM', interrupt);
    return await validate({
      follow: stop.signal,
      onGap,
      expired: () => false,
    });
  } finally {
    progress.done();
    clearTimeout(timer);
    process.removeListener('SIGINT', interrupt);
    process.removeListener('SIGTERM', interrupt);
  }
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
