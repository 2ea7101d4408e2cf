import { tsPlugin } from '@sveltejs/acorn-typescript';
import { InputError } from '@synod/tla';
import { type Comment, Parser } from 'acorn';

/** A `//` comment that follows code on the same line. `text` excludes the slashes. */
export interface TrailingComment {
  readonly line: number;
  readonly text: string;
}

/** An exported function or type, or a field of an exported type. */
export interface Declaration {
  readonly kind: 'function' | 'type' | 'field';
  readonly name: string;
  /** A function's parameter names. A destructuring pattern appears as `…`. */
  readonly parameters: readonly string[];
  readonly line: number;
  readonly trailing: readonly TrailingComment[];
}

/** A `@spec` tag, and the declaration directly below its comment. */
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
  /** The names in its `export { … }` statements. */
  readonly reexports: readonly string[];
}

/**
 * Extracts a file's exported declarations, their trailing comments and its `@spec` tags.
 *
 * @throws InputError on a syntax error
 */
export function readSource(text: string, file: string): Source {
  const parsed = parseTypeScript(text, file);
  const exported = parsed.statements.filter(({ type }) => type === 'ExportNamedDeclaration');
  const located = exported.flatMap((statement) => declarationsIn(statement, parsed));
  return {
    file,
    declarations: located.map(({ declaration }) => declaration),
    tags: parsed.comments.flatMap((comment) => tagsIn(comment, located, parsed)),
    reexports: exported
      .flatMap((statement) => nodesIn(statement, 'specifiers'))
      .flatMap((specifier) => nameOf(nodeIn(specifier, 'exported')) ?? []),
  };
}

interface LocatedDeclaration {
  readonly start: number;
  readonly declaration: Declaration;
}

function declarationsIn(statement: Node, parsed: ParsedFile): readonly LocatedDeclaration[] {
  const declared = nodeIn(statement, 'declaration');
  if (declared === undefined) return [];
  const { start } = statement;
  switch (declared.type) {
    case 'FunctionDeclaration':
      return locateFunction(start, declared, declared, parsed);
    case 'VariableDeclaration':
      return nodesIn(declared, 'declarations').flatMap((variable) => {
        const value = bodyOf(nodeIn(variable, 'init'));
        const isFunction = value?.type === 'ArrowFunctionExpression' || value?.type === 'FunctionExpression';
        return isFunction ? locateFunction(start, variable, value, parsed) : [];
      });
    case 'TSTypeAliasDeclaration':
    case 'TSInterfaceDeclaration':
      return [...locate(start, 'type', declared, parsed), ...fieldsIn(declared, parsed)];
    default:
      return [];
  }
}

/** The `body` of `operator(body)` or `define.action(signature, body)`. Returns any other node unchanged. */
function bodyOf(value: Node | undefined): Node | undefined {
  const callee = value && nodeIn(value, 'callee');
  if (value === undefined || callee === undefined) return value;
  const isDefinition = nameOf(callee) === 'operator' || nameOf(nodeIn(callee, 'object')) === 'define';
  return isDefinition ? nodesIn(value, 'arguments').at(-1) : value;
}

function locateFunction(
  start: number,
  named: Node,
  code: Node,
  parsed: ParsedFile,
): readonly LocatedDeclaration[] {
  const parameters = nodesIn(code, 'params').map(
    (parameter) => nameOf(parameter) ?? nameOf(nodeIn(parameter, 'left')) ?? '…',
  );
  return locate(start, 'function', named, parsed, parameters);
}

function fieldsIn(node: Node, parsed: ParsedFile): readonly LocatedDeclaration[] {
  const field = node.type === 'TSPropertySignature' ? locate(node.start, 'field', node, parsed) : [];
  return [...field, ...childrenOf(node).flatMap((child) => fieldsIn(child, parsed))];
}

function locate(
  start: number,
  kind: Declaration['kind'],
  node: Node,
  parsed: ParsedFile,
  parameters: readonly string[] = [],
): readonly LocatedDeclaration[] {
  const name = nameOf(nodeIn(node, 'id') ?? nodeIn(node, 'key'));
  if (name === undefined) return [];
  const trailing = trailingCommentsIn(start, node.end, parsed);
  return [{ start, declaration: { kind, name, parameters, line: parsed.lineOf(start), trailing } }];
}

/** The trailing comments on the lines between two offsets. */
function trailingCommentsIn(start: number, end: number, parsed: ParsedFile): readonly TrailingComment[] {
  const { text, comments } = parsed;
  const endOfLine = text.indexOf('\n', end);
  return comments
    .filter((comment) => comment.type === 'Line' && comment.start >= start)
    .filter((comment) => endOfLine < 0 || comment.start < endOfLine)
    .filter((comment) => /\S/.test(text.slice(text.lastIndexOf('\n', comment.start) + 1, comment.start)))
    .map((comment) => ({ line: parsed.lineOf(comment.start), text: comment.value }));
}

function tagsIn(
  comment: Comment,
  located: readonly LocatedDeclaration[],
  parsed: ParsedFile,
): readonly Tag[] {
  const isDocComment = comment.type === 'Block' && comment.value.startsWith('*');
  const next = isDocComment ? comment.end + parsed.text.slice(comment.end).search(/\S|$/) : undefined;
  const declaration = located.find(({ start }) => start === next)?.declaration;
  return Array.from(comment.value.matchAll(/@spec\b[ \t]*([^\s*]*)/g), (match) => ({
    reference: match[1] ?? '',
    line: parsed.lineOf(comment.start + 2 + match.index),
    declaration,
  }));
}

/** A syntax tree node. Its other fields depend on its type. */
interface Node {
  readonly type: string;
  readonly start: number;
  readonly end: number;
  readonly [field: string]: unknown;
}

interface ParsedFile {
  readonly text: string;
  readonly statements: readonly Node[];
  /** In source order. */
  readonly comments: readonly Comment[];
  /** Converts an offset to a 1-based line number. */
  lineOf(offset: number): number;
}

const typescript = Parser.extend(tsPlugin());

/** @throws InputError `typescript-syntax` on a syntax error */
function parseTypeScript(text: string, file: string): ParsedFile {
  const comments = new Map<number, Comment>();
  const lineOf = (offset: number): number => text.slice(0, offset).split('\n').length;
  try {
    const program = typescript.parse(text, {
      ecmaVersion: 2023,
      sourceType: 'module',
      // Key by offset, because the parser reports a comment again when it backtracks.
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
    const message = `cannot parse TypeScript: ${cause.message.replace(/ \(\d+:\d+\)$/, '')}`;
    throw new InputError('typescript-syntax', message, { file, line: lineOf(pos ?? 0) }, { cause });
  }
}

/** The direct children of a node. */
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

/** The name of an identifier. Undefined for any other node. */
function nameOf(node: Node | undefined): string | undefined {
  return node?.type === 'Identifier' ? String(node['name']) : undefined;
}

function isNode(value: unknown): value is Node {
  return typeof value === 'object' && value !== null && 'type' in value && 'start' in value;
}
