/** Regular expressions are not run on longer strings, because backtracking could take extremely long. */
export const maxRegexInputLength = 10_000;

/** A regular expression in a mapping. */
export interface Regex {
  readonly expression: RegExp;
  /** The names of its groups. */
  readonly names: readonly string[];
}

/**
 * Compiles a JavaScript regular expression with the `u` flag.
 *
 * @returns the compiled expression, or an error message if it is invalid
 */
export function readRegex(text: string): Regex | string {
  try {
    const expression = new RegExp(text, 'u');
    // With an empty alternative the expression always matches, which reveals its group names.
    const names = Object.keys(new RegExp(`${text}|`, 'u').exec('')?.groups ?? {});
    return { expression, names };
  } catch (error) {
    if (!(error instanceof SyntaxError)) throw error;
    return error.message.replace(/^Invalid regular expression: /, '');
  }
}
