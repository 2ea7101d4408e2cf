/** Whether a command is asked for JSON. What stands behind `--` is another program's. */
export function hasJsonFlag(args: readonly string[]): boolean {
  const end = args.indexOf('--');
  return (end < 0 ? args : args.slice(0, end)).includes('--json');
}

/** The words for the exit codes of a command that checks something. */
function verdictOf(exitCode: number): string {
  if (exitCode === 0) return 'conforms';
  return exitCode === 1 ? 'diverges' : 'could not tell';
}

/**
 * A result for programs. That of every command begins with `format`, `exitCode` and `verdict`.
 *
 * @param exitCode the one that the command ends with
 * @param own what only this command has; a `verdict` in it takes the place of the usual one
 * @param indent 0 for one line
 */
export function resultJson(exitCode: number, own: object, indent: number = 2): string {
  return JSON.stringify({ format: 1, exitCode, verdict: verdictOf(exitCode), ...own }, undefined, indent);
}

/** The same for a command that checks nothing, but answers a question. */
export function doneJson(own: object, indent?: number): string {
  return resultJson(0, { verdict: 'done', ...own }, indent);
}

/**
 * Prints the answer of a command: as JSON if it was asked for that; else as text, which says on standard error why the exit code is 1.
 */
export function printResult<Code extends 0 | 1>(
  isJson: boolean | undefined,
  exitCode: Code,
  own: object,
  text?: string,
): Code {
  if (isJson === true) console.log(resultJson(exitCode, exitCode === 0 ? { verdict: 'done', ...own } : own));
  else if (exitCode === 1) console.error(`synod: ${text}`);
  else if (text !== undefined) console.log(text);
  return exitCode;
}

/**
 * The JSON for a command that has no result. It holds the line that people read on standard error.
 *
 * @param message that line, without the program's name
 */
export function failureJson(message: string): string {
  return resultJson(2, { error: message });
}
