/**
 * Looks for an option or a field that nobody reads. A misspelt one would be a wish that is not heard.
 *
 * @param known has the names that somebody reads, as `namesOf` returns them. Default values will do, too
 * @param of names what has them, such as "replicate"
 * @returns a sentence that names it
 */
export function unknownName(given: object | undefined, known: object, of: string): string | undefined {
  const unknown = Object.entries(given ?? {}).find(
    ([name, value]) => value !== undefined && !Object.hasOwn(known, name),
  );
  return unknown && `${of} does not know "${unknown[0]}": it takes ${Object.keys(known).join(', ')}.`;
}

/** The words of a text. */
type Word<Text> = Text extends `${infer First} ${infer Rest}` ? First | Word<Rest> : Text;

/** The text, if its words are these names. Otherwise a type that says what is wrong, to which no text fits. */
type Naming<Name, Text> = [Name] extends [Word<Text>]
  ? [Word<Text>] extends [Name]
    ? Text
    : { readonly unknown: Exclude<Word<Text>, Name> }
  : { readonly missing: Exclude<Name, Word<Text>> };

/**
 * The names of all options: `namesOf<Options>()('id data')`. It does not compile if one is missing, or if there is none of that name.
 * TypeScript infers either all types of a call or none, so there are two calls.
 */
export function namesOf<Options extends object>(): <Text extends string>(
  text: Naming<keyof Options, Text>,
) => Readonly<Record<string, true>> {
  return (text) => Object.fromEntries((text as string).split(' ').map((name) => [name, true]));
}
