// Indents and wraps code, and quotes the TLA+ beside it. The writers leave two kinds of marks in the code for that.
import type { Module, Span } from '@synod/compiler';
import { parsedRange } from '@synod/compiler/internal';

/** A space at which a long line may break. Like the line marks, it cannot occur in a string literal, which escapes it. */
export const softBreak = '\v';

/** Says that the code of a line of TLA+ starts here. */
export const lineMark = (line: number): string => `\f${line}\f`;
const lineMarks = /\f(\d+)\f/g;

export const withoutMarks = (code: string): string =>
  code.replaceAll(lineMarks, '').replaceAll(softBreak, ' ');

const codeWidth = 78;
const tokens = /'(?:[^'\\]|\\.)*'|[()[\]{}\v]/g;

interface Line {
  readonly code: string;
  readonly quoted: readonly number[];
}

/** The body of a definition, and the module that it is in. */
export interface Source {
  readonly module: Module;
  readonly span: Span;
}

export function layOut(code: string, source?: Source): string {
  const lines = indent(code);
  return source === undefined ? lines.map((line) => line.code).join('\n') : withQuotes(lines, source);
}

function indent(code: string): readonly Line[] {
  const pending = code.split('\n').toReversed();
  const lines: Line[] = [];
  /** For each open bracket, the indentation of its line. */
  const open: { readonly bracket: string; readonly width: number }[] = [];
  for (let text = pending.pop(); text !== undefined; text = pending.pop()) {
    const start = withoutMarks(text);
    const { bracket = '', width: outer = -2 } = open.at(-1) ?? {};
    const continues = /^(?:&&|\|\||[?:] )/.test(start) && bracket !== '(';
    const width = /^[)\]}]/.test(start) ? outer : outer + (continues ? 4 : 2);
    const end = breakAt(text, codeWidth - width);
    if (end < text.length) pending.push(text.slice(end + 1));
    const line = text.slice(0, end);
    let last = width;
    for (const [token] of line.matchAll(tokens))
      if ('([{'.includes(token)) open.push({ bracket: token, width: last });
      else if (')]}'.includes(token)) last = Math.min(last, open.pop()?.width ?? 0);
    const quoted = Array.from(line.matchAll(lineMarks), ([, number]) => Number(number));
    lines.push({ code: (' '.repeat(Math.max(0, width)) + withoutMarks(line)).trimEnd(), quoted });
  }
  return lines;
}

/** The last of the outermost breaks that fit, or else the first break. */
function breakAt(text: string, room: number): number {
  const widthOf = (end: number): number => withoutMarks(text.slice(0, end)).length;
  let best = { at: text.length, depth: Infinity };
  let depth = 0;
  for (const { 0: token, index } of widthOf(text.length) <= room ? [] : text.matchAll(tokens)) {
    depth += Number('([{'.includes(token)) - Number(')]}'.includes(token));
    if (token !== softBreak) continue;
    if (widthOf(index) > room) return Math.min(best.at, index);
    if (depth <= best.depth) best = { at: index, depth };
  }
  return best.at;
}

/** Each mark stands for its line and those up to the next marked one, so that all of the definition is quoted. */
function withQuotes(lines: readonly Line[], { module, span }: Source): string {
  const { line: first, column, endLine, endColumn } = parsedRange(span);
  const texts = module.lines.slice(first - 1, endLine).map((text, index) => {
    const own =
      first + index === endLine && module.code[endLine - 1]?.slice(endColumn - 1).trim() !== ''
        ? text.slice(0, endColumn - 1)
        : text;
    return (index === 0 ? ' '.repeat(column - 1) + own.slice(column - 1) : own)
      .replaceAll(/[\r\p{Zl}\p{Zp}]/gu, ' ')
      .trimEnd();
  });
  const margin = Math.min(...texts.filter((text) => text !== '').map((text) => text.search(/\S/)));
  const marked = [...new Set(lines.flatMap(({ quoted }) => quoted))].toSorted((a, b) => a - b);
  const isComment = (line: number): boolean =>
    line > first && line < endLine && module.code[line - 1]?.trim() === '';
  /** The first of the comment lines above a line. They belong to that line, and go above its code. */
  const startOf = (line: number): number => (isComment(line - 1) ? startOf(line - 1) : line);
  const textsOf = (from: number, to: number): readonly string[] =>
    texts.slice(from - first, to - first).filter((text) => text !== '');
  const quotesOf = (line: number): readonly string[] => {
    const index = marked.indexOf(line);
    return textsOf(index === 0 ? first : line, startOf(marked[index + 1] ?? endLine + 1)).map(
      (text) => `// ${text.slice(margin)}`,
    );
  };
  const output: string[] = [];
  const waiting: string[] = [];
  const flush = (): number =>
    output.push(...waiting.splice(0).map((quote) => ' '.repeat(codeWidth + 2) + quote));
  let latest: readonly number[] = [];
  for (const [index, { code, quoted }] of lines.entries()) {
    const fresh = [...new Set(quoted)].filter((line) => !latest.includes(line));
    if (fresh.length > 0 || index === lines.length - 1) flush();
    if (quoted.length > 0) latest = quoted;
    const comments = fresh.flatMap((line) => (line === marked[0] ? [] : textsOf(startOf(line), line)));
    output.push(
      ...comments.map(
        (text) => `${/^ */.exec(code)?.[0]}// ${text.replaceAll(/^\s*(?:\\\*|\(\*)?\s*|\s*\*\)$/g, '')}`,
      ),
    );
    waiting.push(...fresh.flatMap(quotesOf));
    output.push(waiting.length === 0 ? code : `${code.padEnd(codeWidth + 1)} ${waiting.shift()}`);
  }
  flush();
  return output.join('\n');
}

/** A comment of the module, as documentation. Rules and frames are dropped. */
export function documentation(text: string, tag: string): string {
  const lines = text
    .replaceAll('*/', '*\\/')
    .split('\n')
    .map((line) => line.replace(/^[\s*=-]*$/, '').trimEnd());
  const margin = Math.min(...lines.filter((line) => line !== '').map((line) => line.search(/\S/)));
  const body = lines
    .map((line) => line.slice(margin))
    .join('\n')
    .trim();
  if (!body.includes('\n') && body.length <= codeWidth) return `/** ${`${body} ${tag}`.trim()} */`;
  return [
    '/**',
    ...`${body}\n\n${tag}`
      .trim()
      .split('\n')
      .map((line) => ` * ${line}`.trimEnd()),
    ' */',
  ].join('\n');
}
