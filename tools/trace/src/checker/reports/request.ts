// Finds the requested reports without parsing the command line, which may be invalid, or be parsed in another process.
import { findCommandName } from '../../command-table.js';

export type OutputFlag = '--junit' | '--html' | '--out' | '--picture' | '--save-trace';

/** The commands that report to CI, with the options that name their output files. */
const outputFlags: ReadonlyMap<string | undefined, readonly OutputFlag[]> = new Map([
  ['check', ['--junit', '--html', '--save-trace']],
  ['explore', ['--junit', '--html', '--save-trace']],
  ['validate', ['--junit', '--html']],
  ['conform', ['--junit']],
  ['coverage', ['--junit', '--html', '--out']],
  ['drive', ['--junit']],
  ['history', ['--junit', '--picture']],
  ['prove', ['--junit']],
]);

export interface Output {
  readonly flag: OutputFlag;
  readonly file: string;
}

export interface ReportRequest {
  readonly command: string;
  /** The arguments before any `--`. */
  readonly words: readonly string[];
  readonly files: readonly Output[];
}

export const isGitHub = (): boolean => process.env['GITHUB_ACTIONS'] === 'true';

/** Undefined unless the command reports to CI. */
export function reportRequest(args: readonly string[]): ReportRequest | undefined {
  const command = findCommandName(args);
  const flags = outputFlags.get(command);
  if (command === undefined || flags === undefined) return undefined;
  const words = args.includes('--') ? args.slice(0, args.indexOf('--')) : args;
  const files = flags.flatMap((flag) =>
    valuesOf(flag, words)
      .map((file) => ({ flag, file }))
      .slice(-1),
  );
  return { command, words, files };
}

function valuesOf(flag: string, words: readonly string[]): readonly string[] {
  return words.flatMap((word, index) => {
    if (word.startsWith(`${flag}=`)) return [word.slice(flag.length + 1)];
    const next = words[index + 1];
    return word === flag && next !== undefined && !/^--|^-.$/.test(next) ? [next] : [];
  });
}

/** Tells the main thread what to add to the reports if a signal ends the command. */
export interface EarlyFinding {
  readonly type: 'finding';
  readonly text: string;
}

/** Refuses an output that would overwrite an input, and marks the reports as unfinished. */
export async function prepareReports(args: readonly string[]): Promise<void> {
  const request = reportRequest(args);
  if (request === undefined || request.files.length === 0) return;
  (await import('./output-files.js')).assertOutputs(request);
  (await import('./no-result.js')).beginReports(request, 'finished');
}
