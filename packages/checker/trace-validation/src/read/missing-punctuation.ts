/** Names the missing comma or closing braces, but only if adding them makes the line valid JSON. */
export function missingPunctuation(line: string): string | undefined {
  const braces = ['}', '}}', '}}}'].find((suffix) => syntaxErrorOf(line + suffix) === undefined);
  if (braces !== undefined)
    return `an object is not closed; add the missing "${braces}", unless the line was truncated`;
  const position = /at position (\d+)/.exec(syntaxErrorOf(line) ?? '')?.[1];
  if (position === undefined) return undefined;
  const offset = Number(position);
  if (syntaxErrorOf(`${line.slice(0, offset)},${line.slice(offset)}`) !== undefined) return undefined;
  return `add the missing comma before column ${offset + 1}`;
}

function syntaxErrorOf(text: string): string | undefined {
  try {
    JSON.parse(text);
    return undefined;
  } catch (error) {
    return String(error);
  }
}
