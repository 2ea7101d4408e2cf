import { type Definition, type Expression, parseModule, type Span } from '@synod/compiler';
import { InputError } from '@synod/tla';
import { firstDifference, tokensOfLine } from './difference.js';
import type { SpecDefinition } from './spec-definitions.js';
import type { Counterpart, Trailing, Transcription } from './typescript-source.js';

/** The fields of a problem that describe the definition. */
export function about({
  module,
  name,
  file,
  line,
}: SpecDefinition): Required<Pick<Problem, 'module' | 'name' | 'specFile' | 'specLine'>> {
  return { module, name, specFile: file, specLine: line };
}

/** Holds a function to the definition that it transcribes: its parameters, and what its comments say. */
export async function checkFunction(
  definition: SpecDefinition,
  counterpart: Counterpart,
): Promise<readonly Problem[]> {
  return [...checkParameters(definition, counterpart), ...(await checkText(definition, counterpart))];
}

/**
 * The formals come last, under their own names; constants and state may come before. Where `s` is a formal, the state has its
 * whole name.
 */
function checkParameters(definition: SpecDefinition, counterpart: Counterpart): readonly Problem[] {
  const { formals } = definition;
  const { parameters } = counterpart;
  const before = parameters.slice(0, Math.max(0, parameters.length - formals.length));
  const isAsDefined = parameters.slice(before.length).join() === formals.join();
  if (isAsDefined && /^(?:[k_] ?)?(?:s|state)?$/.test(before.join(' '))) return [];
  const wanted = formals.length === 0 ? 'has no formals' : `has the formals ${formals.join(', ')}`;
  const given = parameters.join(', ');
  const message = `${counterpart.name} has the parameters (${given}) where ${definition.file}:${definition.line} ${wanted}: they come last, after k and s`;
  const { file, line } = counterpart;
  return [{ type: 'parameters', file, line, message, ...about(definition) }];
}

/** The trailing comments, one after the other, are the definition's text. */
export async function checkText(
  definition: SpecDefinition,
  counterpart: Counterpart,
): Promise<readonly Problem[]> {
  const { file, trailing } = counterpart;
  const tokens = trailing.flatMap(({ text, line }) => tokensOfLine(text, line));
  const difference = firstDifference(definition.text, tokens);
  if (difference !== undefined) {
    const { spec, code } = difference;
    const place = `${definition.file}:${spec.line}`;
    const message =
      spec.text === ''
        ? `has ${quoted(code.text)} where ${place} has ended`
        : `has ${quoted(code.text)} where ${place} has ${quoted(spec.text)}`;
    return [
      {
        type: 'text',
        file,
        line: code.line === 0 ? counterpart.line : code.line,
        message,
        ...about(definition),
        specLine: spec.line,
        specText: spec.text,
        codeText: code.text,
      },
    ];
  }
  if (definition.body === undefined) return [];
  const other = await otherNesting(definition.body, trailing);
  if (other === undefined) return [];
  const { codeLine, specLine, what } = other;
  const message = `the comments of ${definition.name} have the words of ${definition.file}:${specLine} but ${what}: indent them as the module does`;
  return [{ type: 'nesting', file, line: codeLine, message, ...about(definition), specLine }];
}

function quoted(text: string): string {
  return text === '' ? 'nothing' : `"${text}"`;
}

/** Finds problems with the declaration of a counterpart, such as its kind. */
export function checkDeclaration(
  definition: SpecDefinition,
  counterpart: Counterpart,
  transcription: Transcription,
): readonly Problem[] {
  const { kind, name, file, line } = counterpart;
  const place = { file, line, ...about(definition) };
  const problems: Problem[] = [];
  const declared = definition.kind === 'constant' || definition.kind === 'variable';
  if (declared !== (kind === 'field')) {
    const wanted = declared ? 'a field of a type' : 'a function';
    const message = `${definition.module}!${definition.name} is a ${definition.kind} at ${definition.file}:${definition.line}, and its counterpart must be ${wanted}`;
    problems.push({ type: 'kind', message, ...place });
  }
  if (kind !== 'field' && !transcription.exported.has(name)) {
    const message = `${name} transcribes ${definition.module}!${definition.name}, and ${transcription.inner}/index.ts does not export it`;
    problems.push({ type: 'not exported', message, ...place });
  }
  return problems;
}

/** Comments with a module's words, which say something else by how they are indented. */
interface OtherNesting {
  readonly codeLine: number;
  readonly specLine: number;
  /** The problem, as the end of a sentence about the comments. */
  readonly what: string;
}

const header = ['---- MODULE Comments ----', 'Commented =='];

/**
 * Reads comments as TLA+, where the indentation of bullets is what brackets are elsewhere, and compares their
 * meaning with an expression's. To be asked only of comments that have the expression's words.
 *
 * @returns undefined if they mean the same
 */
async function otherNesting(
  body: Expression,
  comments: readonly Trailing[],
): Promise<OtherNesting | undefined> {
  const text = [...header, ...comments.map((comment) => comment.text), '===='].join('\n');
  const lineOf = (line: number): number =>
    comments[Math.min(Math.max(line - header.length, 1), comments.length) - 1]?.line ?? 0;
  try {
    const { units } = await parseModule(text, 'comments');
    const read = units.find(
      (unit): unit is Definition & (typeof units)[number] => unit.type === 'definition',
    );
    if (read === undefined) throw new Error('a module with a definition has one');
    const unlike = firstUnlike(body, read.body, { spec: body.span, code: read.body.span });
    return unlike === undefined
      ? undefined
      : { codeLine: lineOf(unlike.code.line), specLine: unlike.spec.line, what: 'nest otherwise' };
  } catch (error) {
    if (!(error instanceof InputError)) throw error;
    const what = `cannot be read as TLA+ (${error.message})`;
    return { codeLine: lineOf(error.place.line ?? 0), specLine: body.span.line, what };
  }
}

interface Spans {
  readonly spec: Span;
  readonly code: Span;
}

/** The spans of the innermost parts around the first difference of two trees. */
function firstUnlike(spec: unknown, code: unknown, around: Spans): Spans | undefined {
  if (!isTree(spec) || !isTree(code)) return spec === code ? undefined : around;
  const here = {
    spec: (spec['span'] as Span | undefined) ?? around.spec,
    code: (code['span'] as Span | undefined) ?? around.code,
  };
  for (const field of new Set([...Object.keys(spec), ...Object.keys(code)])) {
    const found = field === 'span' ? undefined : firstUnlike(spec[field], code[field], here);
    if (found !== undefined) return found;
  }
  return undefined;
}

function isTree(value: unknown): value is { readonly [field: string]: unknown } {
  return typeof value === 'object' && value !== null;
}

/** Something that does not agree. `file` and `line` are where to look first. */
export interface Problem {
  readonly type:
    | 'missing'
    | 'claimed twice'
    | 'name'
    | 'kind'
    | 'not exported'
    | 'parameters'
    | 'text'
    | 'nesting'
    | 'reference'
    | 'exception';
  readonly file: string;
  readonly line: number;
  /** One sentence, without the place. */
  readonly message: string;
  readonly module?: string;
  readonly name?: string;
  /** Of `text`: the conjunct of the specification, and what the code has in its place. */
  readonly specText?: string;
  readonly codeText?: string;
  readonly specFile?: string;
  readonly specLine?: number;
}
