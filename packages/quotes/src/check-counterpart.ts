import { type Definition, type Expression, parseModule, type Span } from '@synod/compiler';
import { InputError } from '@synod/tla';
import { firstDifference } from './difference.js';
import type { SpecDefinition } from './spec-definitions.js';
import { tokensOfLine } from './tokens.js';
import type { Counterpart, Transcription } from './transcription.js';
import type { TrailingComment } from './typescript-source.js';

/** The fields of a `Problem` that identify its definition. */
export function definitionFields({
  module,
  name,
  file,
  line,
}: SpecDefinition): Required<Pick<Problem, 'module' | 'name' | 'specFile' | 'specLine'>> {
  return { module, name, specFile: file, specLine: line };
}

/** Checks a function's parameters and trailing comments against the definition that it transcribes. */
export async function checkFunction(
  definition: SpecDefinition,
  counterpart: Counterpart,
): Promise<readonly Problem[]> {
  return [...checkParameters(definition, counterpart), ...(await checkText(definition, counterpart))];
}

/**
 * Checks that the function's last parameters are those of the TLA+ definition, with the same names. The constants `k`
 * and the state `s` may precede them. The state is called `state` if the definition has a parameter `s`.
 */
function checkParameters(definition: SpecDefinition, counterpart: Counterpart): readonly Problem[] {
  const { formals } = definition;
  const { parameters } = counterpart;
  const leading = parameters.slice(0, Math.max(0, parameters.length - formals.length));
  const formalsMatch = parameters.slice(leading.length).join() === formals.join();
  if (formalsMatch && /^(?:[k_] ?)?(?:s|state)?$/.test(leading.join(' '))) return [];
  const expected = formals.length === 0 ? 'has no parameters' : `has (${formals.join(', ')})`;
  const actual = parameters.join(', ');
  const message = `${counterpart.name} has the parameters (${actual}), but ${definition.file}:${definition.line} ${expected}; expected k and s first, then the TLA+ parameters`;
  const { file, line } = counterpart;
  return [{ type: 'parameters', file, line, message, ...definitionFields(definition) }];
}

/** Checks that the trailing comments, concatenated, equal the text of the definition. */
export async function checkText(
  definition: SpecDefinition,
  counterpart: Counterpart,
): Promise<readonly Problem[]> {
  const { file, trailing } = counterpart;
  const tokens = trailing.flatMap(({ text, line }) => tokensOfLine(text, line));
  const difference = firstDifference(definition.text, tokens);
  if (difference !== undefined) {
    const { spec, code } = difference;
    const location = `${definition.file}:${spec.line}`;
    const message =
      spec.text === ''
        ? `has ${quoted(code.text)} after the end of the definition at ${location}`
        : `has ${quoted(code.text)} where ${location} has ${quoted(spec.text)}`;
    return [
      {
        type: 'text',
        file,
        line: code.line === 0 ? counterpart.line : code.line,
        message,
        ...definitionFields(definition),
        specLine: spec.line,
        specText: spec.text,
        codeText: code.text,
      },
    ];
  }
  if (definition.body === undefined) return [];
  const mismatch = await findNestingMismatch(definition.body, trailing);
  if (mismatch === undefined) return [];
  const { codeLine, specLine, reason } = mismatch;
  const message = `the comments of ${definition.name} match the tokens of ${definition.file}:${specLine} but ${reason}; indent them as in the module`;
  return [{ type: 'nesting', file, line: codeLine, message, ...definitionFields(definition), specLine }];
}

function quoted(text: string): string {
  return text === '' ? 'nothing' : `"${text}"`;
}

/** Checks that the TypeScript counterpart of a definition is the right kind of declaration and is exported. */
export function checkDeclaration(
  definition: SpecDefinition,
  counterpart: Counterpart,
  transcription: Transcription,
): readonly Problem[] {
  const { kind, name, file, line } = counterpart;
  const location = { file, line, ...definitionFields(definition) };
  const problems: Problem[] = [];
  const isConstantOrVariable = definition.kind === 'constant' || definition.kind === 'variable';
  if (isConstantOrVariable !== (kind === 'field')) {
    const expected = isConstantOrVariable ? 'a field of a type' : 'a function';
    const message = `${definition.module}!${definition.name} is the ${definition.kind} at ${definition.file}:${definition.line}, so its counterpart must be ${expected}`;
    problems.push({ type: 'kind', message, ...location });
  }
  if (kind !== 'field' && !transcription.exported.has(name)) {
    const message = `${name} transcribes ${definition.module}!${definition.name}, but ${transcription.sourceDir}/index.ts does not export it`;
    problems.push({ type: 'not exported', message, ...location });
  }
  return problems;
}

/** Comments that have the same tokens as the definition, but a different meaning because of their indentation. */
interface NestingMismatch {
  readonly codeLine: number;
  readonly specLine: number;
  /** The last clause of the error message, such as "are nested differently". */
  readonly reason: string;
}

const header = ['---- MODULE Comments ----', 'Commented =='];

/**
 * Parses the comments as TLA+, where the indentation of junction lists determines their nesting, and compares the
 * syntax tree with the definition's. The comments must already match token for token.
 *
 * @returns undefined if the trees are equal
 */
async function findNestingMismatch(
  body: Expression,
  comments: readonly TrailingComment[],
): Promise<NestingMismatch | undefined> {
  const text = [...header, ...comments.map((comment) => comment.text), '===='].join('\n');
  const lineOf = (line: number): number =>
    comments[Math.min(Math.max(line - header.length, 1), comments.length) - 1]?.line ?? 0;
  try {
    const { units } = await parseModule(text, 'comments');
    const parsed = units.find(
      (unit): unit is Definition & (typeof units)[number] => unit.type === 'definition',
    );
    if (parsed === undefined) throw new Error('the parsed comments contain no definition');
    const difference = firstTreeDifference(body, parsed.body, { spec: body.span, code: parsed.body.span });
    return difference === undefined
      ? undefined
      : {
          codeLine: lineOf(difference.code.line),
          specLine: difference.spec.line,
          reason: 'are nested differently',
        };
  } catch (error) {
    if (!(error instanceof InputError)) throw error;
    const reason = `cannot be parsed as TLA+ (${error.message})`;
    return { codeLine: lineOf(error.place.line ?? 0), specLine: body.span.line, reason };
  }
}

interface Spans {
  readonly spec: Span;
  readonly code: Span;
}

/** Finds the spans of the innermost nodes that contain the first difference between two syntax trees. */
function firstTreeDifference(spec: unknown, code: unknown, enclosing: Spans): Spans | undefined {
  if (!isTree(spec) || !isTree(code)) return spec === code ? undefined : enclosing;
  const spans = {
    spec: (spec['span'] as Span | undefined) ?? enclosing.spec,
    code: (code['span'] as Span | undefined) ?? enclosing.code,
  };
  for (const field of new Set([...Object.keys(spec), ...Object.keys(code)])) {
    const inner = field === 'span' ? undefined : firstTreeDifference(spec[field], code[field], spans);
    if (inner !== undefined) return inner;
  }
  return undefined;
}

function isTree(value: unknown): value is { readonly [field: string]: unknown } {
  return typeof value === 'object' && value !== null;
}

/** A mismatch between a specification and its transcription. `file` and `line` are where to look first. */
export interface Problem {
  readonly type:
    | 'missing'
    // Duplicate counterpart: two declarations transcribe the same definition.
    | 'claimed twice'
    | 'name'
    | 'kind'
    | 'not exported'
    | 'parameters'
    | 'text'
    | 'nesting'
    // An invalid `@spec` tag.
    | 'reference'
    // An invalid or unneeded entry in exceptions.ts.
    | 'exception';
  readonly file: string;
  readonly line: number;
  /** The description, without the location. */
  readonly message: string;
  readonly module?: string;
  readonly name?: string;
  /** For a `text` problem, the conjunct in the specification. `codeText` is what the comments have instead. */
  readonly specText?: string;
  readonly codeText?: string;
  readonly specFile?: string;
  readonly specLine?: number;
}
