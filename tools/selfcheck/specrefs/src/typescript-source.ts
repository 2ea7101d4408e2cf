import { existsSync } from 'node:fs';
import { readdir, readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { tsPlugin } from '@sveltejs/acorn-typescript';
import { InputError } from '@synod/tla';
import { type Comment, Parser } from 'acorn';

/** A `//` comment after code on the same line: what stands behind its slashes. */
export interface Trailing {
  readonly line: number;
  readonly text: string;
}

/** Something that a file exports, or a field of a type that it exports. */
export interface Declaration {
  readonly kind: 'function' | 'type' | 'field';
  readonly name: string;
  /** The names of a function's parameters; a pattern is `…`. */
  readonly parameters: readonly string[];
  readonly line: number;
  readonly trailing: readonly Trailing[];
}

/** A `@spec` in a comment, and the declaration that it stands directly above. */
export interface Tag {
  /** The text after the tag, such as `Paxos!Phase1b`. */
  readonly reference: string;
  readonly line: number;
  readonly declaration: Declaration | undefined;
}

/** The parts of a TypeScript file that are compared with a specification. */
export interface Source {
  readonly file: string;
  readonly declarations: readonly Declaration[];
  readonly tags: readonly Tag[];
  /** The names in its `export { … }`. */
  readonly passedOn: readonly string[];
}

/**
 * Reads what a file exports, with the comments that refer to a specification.
 *
 * @throws InputError if it is not TypeScript
 */
export function readSource(text: string, file: string): Source {
  const parsed = parseTypeScript(text, file);
  const exported = parsed.statements.filter(({ type }) => type === 'ExportNamedDeclaration');
  const placed = exported.flatMap((statement) => declarationsIn(statement, parsed));
  return {
    file,
    declarations: placed.map(({ declaration }) => declaration),
    tags: parsed.comments.flatMap((comment) => tagsIn(comment, placed, parsed)),
    passedOn: exported
      .flatMap((statement) => nodesIn(statement, 'specifiers'))
      .flatMap((specifier) => nameOf(nodeIn(specifier, 'exported')) ?? []),
  };
}

interface Placed {
  readonly start: number;
  readonly declaration: Declaration;
}

function declarationsIn(statement: Node, parsed: Parsed): readonly Placed[] {
  const declared = nodeIn(statement, 'declaration');
  if (declared === undefined) return [];
  const { start } = statement;
  switch (declared.type) {
    case 'FunctionDeclaration':
      return placedFunction(start, declared, declared, parsed);
    case 'VariableDeclaration':
      return nodesIn(declared, 'declarations').flatMap((variable) => {
        const value = marked(nodeIn(variable, 'init'));
        const isFunction = value?.type === 'ArrowFunctionExpression' || value?.type === 'FunctionExpression';
        return isFunction ? placedFunction(start, variable, value, parsed) : [];
      });
    case 'TSTypeAliasDeclaration':
    case 'TSInterfaceDeclaration':
      return [...placedAt(start, 'type', declared, parsed), ...fieldsIn(declared, parsed)];
    default:
      return [];
  }
}

/**
 * The function in `operator(…)`, which marks a function that depends only on its arguments. Anything else is
 * returned as it is.
 */
function marked(value: Node | undefined): Node | undefined {
  const isMarked = value?.type === 'CallExpression' && nameOf(nodeIn(value, 'callee')) === 'operator';
  return isMarked ? nodesIn(value, 'arguments')[0] : value;
}

function placedFunction(start: number, named: Node, code: Node, parsed: Parsed): readonly Placed[] {
  const parameters = nodesIn(code, 'params').map(
    (parameter) => nameOf(parameter) ?? nameOf(nodeIn(parameter, 'left')) ?? '…',
  );
  return placedAt(start, 'function', named, parsed, parameters);
}

function fieldsIn(node: Node, parsed: Parsed): readonly Placed[] {
  const own = node.type === 'TSPropertySignature' ? placedAt(node.start, 'field', node, parsed) : [];
  return [...own, ...childrenOf(node).flatMap((child) => fieldsIn(child, parsed))];
}

function placedAt(
  start: number,
  kind: Declaration['kind'],
  node: Node,
  parsed: Parsed,
  parameters: readonly string[] = [],
): readonly Placed[] {
  const name = nameOf(nodeIn(node, 'id') ?? nodeIn(node, 'key'));
  if (name === undefined) return [];
  const trailing = trailingIn(start, node.end, parsed);
  return [{ start, declaration: { kind, name, parameters, line: parsed.lineOf(start), trailing } }];
}

/** The trailing comments of the lines from one offset to another. */
function trailingIn(start: number, end: number, parsed: Parsed): readonly Trailing[] {
  const { text, comments } = parsed;
  const endOfLine = text.indexOf('\n', end);
  return comments
    .filter((comment) => comment.type === 'Line' && comment.start >= start)
    .filter((comment) => endOfLine < 0 || comment.start < endOfLine)
    .filter((comment) => /\S/.test(text.slice(text.lastIndexOf('\n', comment.start) + 1, comment.start)))
    .map((comment) => ({ line: parsed.lineOf(comment.start), text: comment.value }));
}

function tagsIn(comment: Comment, placed: readonly Placed[], parsed: Parsed): readonly Tag[] {
  const isDocumentation = comment.type === 'Block' && comment.value.startsWith('*');
  const next = isDocumentation ? comment.end + parsed.text.slice(comment.end).search(/\S|$/) : undefined;
  const declaration = placed.find(({ start }) => start === next)?.declaration;
  return Array.from(comment.value.matchAll(/@spec\b[ \t]*([^\s*]*)/g), (match) => ({
    reference: match[1] ?? '',
    line: parsed.lineOf(comment.start + 2 + match.index),
    declaration,
  }));
}

/** A node of the tree of a TypeScript file. What there is beside these fields depends on its type. */
interface Node {
  readonly type: string;
  readonly start: number;
  readonly end: number;
  readonly [field: string]: unknown;
}

/** A TypeScript file, parsed. */
interface Parsed {
  readonly text: string;
  readonly statements: readonly Node[];
  /** In the order of the text. */
  readonly comments: readonly Comment[];
  /** The line of an offset, counted from 1. */
  lineOf(offset: number): number;
}

const typescript = Parser.extend(tsPlugin());

/**
 * Parses a TypeScript file.
 *
 * @throws InputError `typescript-syntax` if it is none
 */
function parseTypeScript(text: string, file: string): Parsed {
  const comments = new Map<number, Comment>();
  const lineOf = (offset: number): number => text.slice(0, offset).split('\n').length;
  try {
    const program = typescript.parse(text, {
      ecmaVersion: 2023,
      sourceType: 'module',
      // Where the parser goes back and tries again, it tells of a comment twice.
      onComment: (block, value, start, end) =>
        comments.set(start, { type: block ? 'Block' : 'Line', value, start, end }),
    });
    return {
      text,
      statements: program.body as unknown as readonly Node[],
      comments: [...comments.values()].toSorted((left, right) => left.start - right.start),
      lineOf,
    };
  } catch (cause) {
    if (!(cause instanceof SyntaxError)) throw cause;
    const { pos } = cause as SyntaxError & { readonly pos?: number };
    const message = `this is not TypeScript that could be read: ${cause.message.replace(/ \(\d+:\d+\)$/, '')}`;
    throw new InputError('typescript-syntax', message, { file, line: lineOf(pos ?? 0) }, { cause });
  }
}

/** The nodes directly within a node, whatever their role. */
function childrenOf(node: Node): readonly Node[] {
  return Object.values(node)
    .flatMap((value): readonly unknown[] => (Array.isArray(value) ? value : [value]))
    .filter(isNode);
}

/** The node in a field, if there is one. */
function nodeIn(node: Node, field: string): Node | undefined {
  const value = node[field];
  return isNode(value) ? value : undefined;
}

/** The nodes in a field that holds a list. */
function nodesIn(node: Node, field: string): readonly Node[] {
  const value = node[field];
  return Array.isArray(value) ? value.filter(isNode) : [];
}

/** The name of an identifier, or what an identifier's place holds instead of one. */
function nameOf(node: Node | undefined): string | undefined {
  return node?.type === 'Identifier' ? String(node['name']) : undefined;
}

function isNode(value: unknown): value is Node {
  return typeof value === 'object' && value !== null && 'type' in value && 'start' in value;
}

/** A package that transcribes a module. */
export interface Transcription {
  readonly module: string;
  readonly folder: string;
  /** The folder of its sources: `src`, or `src/MultiPaxos` where a package has several modules. */
  readonly inner: string;
  readonly sources: readonly Source[];
  /** The exports of its `index.ts`. */
  readonly exported: ReadonlySet<string>;
}

/** A declaration that says by its `@spec` what it transcribes. */
export interface Counterpart extends Declaration {
  readonly file: string;
}

/**
 * Reads the sources of a package, tests left out.
 *
 * @throws InputError if there are none, or one is not TypeScript
 */
export async function readTranscription(module: string, folder: string): Promise<Transcription> {
  const own = join(folder, 'src', module);
  const inner = existsSync(own) ? own : join(folder, 'src');
  const names = await readdir(inner, { recursive: true }).catch((cause: unknown) => {
    throw new InputError(
      'no-sources',
      'there are no sources here to compare: specrefs needs a clone of synod',
      { file: inner },
      { cause },
    );
  });
  const wanted = names.filter((name) => name.endsWith('.ts') && !name.endsWith('.test.ts')).toSorted();
  const sources = await Promise.all(
    wanted.map(async (name) => readSource(await readFile(join(inner, name), 'utf8'), join(inner, name))),
  );
  const index = sources.find(({ file }) => file === join(inner, 'index.ts'));
  const exported = [...(index?.passedOn ?? []), ...(index?.declarations.map(({ name }) => name) ?? [])];
  return { module, folder, inner, sources, exported: new Set(exported) };
}
