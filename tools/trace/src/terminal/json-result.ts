/** Whether the arguments contain `--json`. Arguments after `--` belong to another program. */
export function hasJsonFlag(args: readonly string[]): boolean {
  const end = args.indexOf('--');
  return (end < 0 ? args : args.slice(0, end)).includes('--json');
}

/** The default verdict for each exit code of a checking command. */
function verdictOf(exitCode: number): string {
  if (exitCode === 0) return 'conforms';
  return exitCode === 1 ? 'diverges' : 'could not tell';
}

/**
 * Formats a JSON result. Every command's result starts with `format`, `exitCode` and `verdict`.
 *
 * @param fields the command-specific fields; a `verdict` among them overrides the default
 * @param indent 0 for a single line
 */
export function resultJson(exitCode: number, fields: object, indent: number = 2): string {
  return JSON.stringify({ format: 1, exitCode, verdict: verdictOf(exitCode), ...fields }, undefined, indent);
}

/** Formats the JSON result of a command that checks nothing. Its verdict is `done`. */
export function successJson(fields: object, indent?: number): string {
  return resultJson(0, { verdict: 'done', ...fields }, indent);
}

/** Prints a command's result as JSON or as text. With exit code 1, the text goes to standard error. */
export function printResult<Code extends 0 | 1>(
  isJson: boolean | undefined,
  exitCode: Code,
  fields: object,
  text?: string,
): Code {
  if (isJson === true)
    console.log(resultJson(exitCode, exitCode === 0 ? { verdict: 'done', ...fields } : fields));
  else if (exitCode === 1) console.error(`synod: ${text}`);
  else if (text !== undefined) console.log(text);
  return exitCode;
}

/**
 * Formats the JSON output of a command that failed without a result.
 *
 * @param message the error printed on standard error, without the program name
 */
export function failureJson(message: string): string {
  return resultJson(2, { error: message });
}
