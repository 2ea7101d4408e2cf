/**
 * Low-level API. Detects unknown options.
 *
 * @packageDocumentation
 */

/**
 * Finds an unknown option or field. A misspelt one would otherwise be silently ignored.
 *
 * @param known an object with the valid names as keys, such as the result of `namesOf` or the default values
 * @param owner the function that takes the options, such as "replicate"
 * @returns an error message, or undefined if all names are known
 */
export function unknownName(options: object | undefined, known: object, owner: string): string | undefined {
  // The contents of these are not properties, so they would pass for an empty object.
  if (options instanceof Map || options instanceof Set || options instanceof Date)
    return `${owner} expects a plain object, got a ${options.constructor.name}.`;
  const unknown = Object.entries(options ?? {}).find(
    ([name, value]) => value !== undefined && !Object.hasOwn(known, name),
  );
  return (
    unknown && `${owner} has no option "${unknown[0]}"; valid options: ${Object.keys(known).join(', ')}.`
  );
}

/** The union of the space-separated words in a string. */
export type Word<Text> = Text extends `${infer First} ${infer Rest}` ? First | Word<Rest> : Text;

/**
 * `Text`, if its words are exactly the members of `Name`. Otherwise a type that describes the mismatch, and that no string
 * satisfies.
 */
type ExactNames<Name, Text> = [Name] extends [Word<Text>]
  ? [Word<Text>] extends [Name]
    ? Text
    : { readonly unknown: Exclude<Word<Text>, Name> }
  : { readonly missing: Exclude<Name, Word<Text>> };

/**
 * Lists the names of all options: `namesOf<Options>()('id data')`. It fails to compile if a name is missing or unknown.
 * There are two calls because TypeScript infers either all type arguments of a call or none.
 */
export function namesOf<Options extends object>(): <Text extends string>(
  text: ExactNames<keyof Options, Text>,
) => Readonly<Record<string, true>> {
  return (text) => Object.fromEntries((text as string).split(' ').map((name) => [name, true]));
}
