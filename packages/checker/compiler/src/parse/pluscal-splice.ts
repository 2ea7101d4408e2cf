// Puts the translator's output into a module's text, and maps positions in the result back to that text.

import { InputError } from '@synod/tla';
import { hasInvalidBytes, invalidBytesError } from '@synod/tla/internal';
import { type Locate, lineEnd, type Position } from './lexer.js';
import { type Algorithm, findAlgorithm, sourceOf, stripComments, type Translation } from './pluscal.js';

/** The text of a module with a PlusCal algorithm. */
export interface PlusCalSource {
  readonly file: string;
  readonly text: string;
  readonly algorithm: Algorithm;
}

/** A token of a translation, with the translator's position of the code that it comes from. */
type TokenOrigin = Position & { readonly origin: Position };

/** A module's text with a new translation. */
export interface Spliced {
  readonly text: string;
  readonly locate: Locate;
}

/**
 * Replaces the translation and its marker lines, or inserts them. Every other character stays as it was, and the new
 * lines end like the one before them.
 *
 * @throws InputError `pluscal` if the translator changed other lines, or the translation is not part of the module
 */
export function spliceTranslation(
  source: PlusCalSource,
  output: { readonly text: string; readonly origins: readonly TokenOrigin[] },
): Spliced {
  const { file, text, algorithm } = source;
  // A translator that accepts Unicode has taken different invalid bytes for the same character.
  if (hasInvalidBytes(algorithm.code)) throw invalidAlgorithm(source);
  const translated = sourceOf(output.text, file);
  const fresh = findAlgorithm(translated)?.translation;
  const old = algorithm.translation;
  const start = (old ?? fresh)?.beginLine ?? algorithm.start.line;
  const oldLength = old === undefined ? 0 : old.endLine - old.beginLine + 1;
  const input = algorithm.translatorInput.split('\n').toSpliced(start - 1, oldLength);
  if (fresh?.beginLine !== start || !isOnlyChange(fresh, translated, input)) {
    const message =
      'cannot place the PlusCal translation: put the lines \\* BEGIN TRANSLATION and \\* END TRANSLATION where it belongs, inside the module and outside comments';
    throw new InputError('pluscal', message, { file, line: start });
  }
  const lines = text.split(/(?<=\n|\r(?!\n))/);
  const [terminator = '\n'] = lines[start - 2]?.match(lineEnd) ?? [];
  const block = translated.lines.slice(start - 1, fresh.endLine).map((line) => line + terminator);
  const originsByLine = new Map<number, TokenOrigin[]>();
  for (const token of output.origins)
    originsByLine.getOrInsertComputed(start + token.line, () => []).push(token);
  const inFile = filePosition(source);
  const locate: Locate = ({ line, column }) => {
    if (line < start) return { line, column };
    if (line > fresh.endLine) return { line: line - block.length + oldLength, column };
    const tokens = originsByLine.get(line) ?? [];
    const token = tokens.findLast((candidate) => candidate.column <= column) ?? tokens[0];
    return token === undefined ? algorithm.start : inFile(token.origin);
  };
  return { text: lines.toSpliced(start - 1, oldLength, ...block).join(''), locate };
}

/** The error for the first invalid bytes outside the algorithm's own comments. */
function invalidAlgorithm({ file, text, algorithm: { start } }: PlusCalSource): InputError {
  let prefix = '';
  for (const [index, line] of text
    .split(lineEnd)
    .slice(start.line - 1)
    .entries()) {
    prefix += `${index === 0 ? line.slice(start.column - 1) : line}\n`;
    if (hasInvalidBytes(line) && hasInvalidBytes(stripComments(prefix)))
      return invalidBytesError({ file, line: start.line + index });
  }
  return invalidBytesError({ file, line: start.line });
}

/** Whether a translation is code, and the lines around it are those that the translator was given. */
function isOnlyChange(
  { beginLine, endLine }: Translation,
  { lines, code }: ReturnType<typeof sourceOf>,
  input: readonly string[],
): boolean {
  const others = lines.toSpliced(beginLine - 1, endLine - beginLine + 1);
  return (
    others.join('\n').trimEnd() === input.join('\n').trimEnd() &&
    code.slice(beginLine, endLine - 1).some((line) => line.trim() !== '')
  );
}

/** Converts the translator's positions. It counts lines without the old translation, and expands tabs. */
function filePosition({ text, algorithm: { translation } }: PlusCalSource): Locate {
  const lines = text.split(lineEnd);
  return (position) => {
    const isAfter = translation !== undefined && position.line > translation.beginLine;
    const line = position.line + (isAfter ? translation.endLine - translation.beginLine - 1 : 0);
    let column = 1;
    for (let width = 0; width < position.column - 1; column++)
      width = lines[line - 1]?.[column - 1] === '\t' ? (width | 7) + 1 : width + 1;
    return { line, column };
  };
}

/** Turns the translator's message into an error at the first position that it names. */
export function translatorError(source: PlusCalSource, message: string): InputError {
  if (hasInvalidBytes(source.algorithm.code)) return invalidAlgorithm(source);
  const inFile = filePosition(source);
  const positions: Position[] = [];
  const located = message.replaceAll(/\bline (\d+), column (\d+)/g, (_, line: string, column: string) => {
    const position = inFile({ line: Number(line), column: Number(column) });
    positions.push(position);
    return `line ${position.line}, column ${position.column}`;
  });
  const place = { file: source.file, ...(positions[0] ?? source.algorithm.start) };
  const hint = message.startsWith('Missing label')
    ? '. Add labels, or let the translator add them with the comment (* PlusCal options (label) *)'
    : '';
  return new InputError('pluscal', `the PlusCal translator rejects the algorithm: ${located}${hint}`, place);
}
