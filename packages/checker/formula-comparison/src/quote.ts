// Turns the origins of a difference into a line of TypeScript and a line of TLA+.
import { existsSync, readFileSync } from 'node:fs';
import type { Module, Modules, Unit } from '@synod/compiler';
import type { Overlay } from './code/files.js';
import type { Finding } from './obligations/judge.js';

export interface QuotedLine {
  readonly file: string;
  readonly line: number;
  /** The line, without its indentation and comment. */
  readonly text: string;
}

/** A place where the code is not the same formula as the TLA+, or is not understood. */
export interface FormulaDifference {
  /** The definition that differs, such as `Paxos!Phase2a`, or else the module. */
  readonly definition: string;
  readonly code: QuotedLine;
  readonly spec: QuotedLine;
  /** What the lines alone do not show. */
  readonly note?: string;
}

/** A character that is not white space. */
interface Character {
  readonly text: string;
  readonly line: number;
  readonly column: number;
}

function charactersOf(lines: readonly string[]): readonly Character[] {
  return lines.flatMap((text, index) =>
    Array.from(text.matchAll(/\S/g), (match) => ({
      text: match[0],
      line: index + 1,
      column: match.index + 1,
    })),
  );
}

const textOf = (characters: readonly Character[]): string => characters.map(({ text }) => text).join('');

const trailingComment = /(?<=\S)\s+\/\/(.*)$/;

/**
 * The trailing comments of a function quote all of its definition after `==`. This pairs each character of the
 * definition with the line of code that quotes it. If a line was deleted, the pairs end there.
 *
 * @param isOwn whether the code is only that function
 */
function align(
  module: Module,
  unit: Unit,
  code: readonly string[],
  isOwn: boolean,
): readonly (readonly [Character, codeLine: number])[] {
  const whole = charactersOf(module.code).filter(
    ({ line }) => line >= unit.span.line && line <= unit.span.endLine,
  );
  const body = whole.slice(textOf(whole).indexOf('==') + 2);
  const comments = charactersOf(code.map((line) => trailingComment.exec(line)?.[1] ?? ''));
  const quoted = textOf(comments);
  const text = textOf(body);
  for (let length = text.length; length > 0; length--) {
    const start = quoted.indexOf(text.slice(0, length));
    if (isOwn ? start === 0 : start >= 0)
      return comments.slice(start, start + length).map(({ line }, index) => [body[index] as Character, line]);
  }
  return [];
}

/** Where one side has nothing to point at, the comments supply its line. */
export function quote(
  { definition, code, spec, start, lacking, note }: Finding,
  modules: Modules,
  overlay: Overlay,
): FormulaDifference {
  const [inCode, inSpec] = [code(), spec()];
  const text = overlay.get(inCode.file) ?? (existsSync(inCode.file) ? readFileSync(inCode.file, 'utf8') : '');
  const lines = text.split(/\r?\n/);
  const module = [...modules.values()].find(({ file }) => file === inSpec.file);
  const unit = module?.units.findLast(({ span }) => span.line <= inSpec.line);
  // Another function may quote a like text.
  const isOwn =
    unit !== undefined &&
    'name' in unit &&
    definition.endsWith(`!${unit.name}`) &&
    start?.().file === inCode.file;
  const first = isOwn ? start().line : 1;
  const end = lines.findIndex(
    (line, index) => index >= Math.max(first, inCode.line) - 1 && line.startsWith('}'),
  );
  const own = lines.map((line, index) =>
    index >= first - 1 && (index <= end || end < 0 || !isOwn) ? line : '',
  );
  const pairs =
    module === undefined || unit === undefined || lacking === undefined
      ? []
      : align(module, unit, own, isOwn);
  const quoting = pairs.find(([{ line, column }]) => line === inSpec.line && column >= (inSpec.column ?? 1));
  const quoted = pairs.find(([, line]) => line === inCode.line);
  const codeLine = (lacking === 'code' ? quoting?.[1] : undefined) ?? inCode.line;
  const specLine = (lacking === 'spec' ? quoted?.[0].line : undefined) ?? inSpec.line;
  const notes = { code: 'the code lacks a part of the TLA+', spec: 'the code has more than the TLA+' };
  const shown = note ?? (lacking && notes[lacking]);
  return {
    definition,
    code: {
      file: inCode.file,
      line: codeLine,
      text: (lines[codeLine - 1] ?? '').replace(trailingComment, '').trim(),
    },
    spec: { file: inSpec.file, line: specLine, text: (module?.code[specLine - 1] ?? '').trim() },
    ...(shown && { note: shown }),
  };
}
