import { existsSync } from 'node:fs';
import { readdir, readFile } from 'node:fs/promises';
import { SourceMap } from 'node:module';
import { basename, dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { type TranscriptionName, transcriptions } from '@synod/models/internal';
import { InputError } from '@synod/tla';
import { type AnyNode, type Comment, type Program, parse } from 'acorn';

/** A compiled JavaScript file of a transcription (a TLA+ module in TypeScript), with its AST and source locations. */
export interface SourceFile {
  readonly transcription: TranscriptionName;
  /** For example `Phase2b.js`, or `MultiPaxos/actions.js` in a package with several modules. */
  readonly file: string;
  readonly text: string;
  readonly program: Program;
  /** A node's source text on one line, without comments. */
  textOf(node: AnyNode): string;
  /** Maps an offset in the compiled file to its TypeScript line and to the TLA+ conjunct quoted in that line's trailing comment. */
  origin(offset: number): { readonly line: number; readonly conjunct: string };
}

/** The directory of a Synod package. */
export function packageDir(name: string): string {
  return dirname(dirname(fileURLToPath(import.meta.resolve(`@synod/${name}`))));
}

/** Files that transcribe no definitions. */
const skippedFiles = new Set(['index.js', 'state.js', 'module.js', 'quorum-advice.js']);

/**
 * Reads the compiled files of a package's modules, sorted by name.
 *
 * @throws InputError if the package has not been built
 */
export async function sourceFiles(transcription: TranscriptionName): Promise<readonly SourceFile[]> {
  const dir = packageDir(transcription);
  const names = await readdir(join(dir, 'dist'), { recursive: true }).catch((cause: unknown) => {
    throw new InputError('not-built', 'no "dist" directory; run "npm run build"', { file: dir }, { cause });
  });
  const compiled = names
    .filter((file) => file.endsWith('.js') && !skippedFiles.has(basename(file)))
    .filter((file) => findModule({ transcription, file }) !== undefined)
    .toSorted();
  const sources = await Promise.all(compiled.map((file) => readSource(transcription, dir, file)));
  return sources.filter((source) => source !== undefined);
}

/** Returns undefined for a stale build output whose TypeScript source no longer exists. */
async function readSource(
  transcription: TranscriptionName,
  dir: string,
  file: string,
): Promise<SourceFile | undefined> {
  const path = join(dir, 'dist', file);
  const text = await readFile(path, 'utf8');
  const map = new SourceMap(JSON.parse(await readFile(`${path}.map`, 'utf8')));
  const sourcePath = join(dirname(path), map.payload.sources[0] ?? '');
  if (!existsSync(sourcePath)) return undefined;
  const original = await readFile(sourcePath, 'utf8');
  const lines = original.split('\n');
  const comments: Comment[] = [];
  const program = parse(text, { ecmaVersion: 2023, sourceType: 'module', onComment: comments });
  return {
    transcription,
    file,
    text,
    program,
    textOf: (node) => withoutComments(text, comments, node),
    origin(offset) {
      const precedingLines = text.slice(0, offset).split('\n');
      const entry = map.findEntry(precedingLines.length - 1, precedingLines.at(-1)?.length ?? 0);
      const line = 'originalLine' in entry ? entry.originalLine : 0;
      return { line: line + 1, conjunct: /\/\/ *(.*?) *$/.exec(lines[line] ?? '')?.[1] ?? '' };
    },
  };
}

function withoutComments(text: string, comments: readonly Comment[], { start, end }: AnyNode): string {
  let result = '';
  let from = start;
  for (const comment of comments) {
    if (comment.start < start || comment.end > end) continue;
    result += text.slice(from, comment.start);
    from = comment.end;
  }
  return (result + text.slice(from, end)).replace(/\s+/g, ' ');
}

/** A top-level definition in a file. */
export interface Definition {
  readonly name: string;
  readonly node: AnyNode;
  /** Whether the definition is an object literal or a call of `specification`, which assembles other definitions into a `Specification`. */
  readonly isSpecObject: boolean;
}

export function* definitions({ program }: SourceFile): Iterable<Definition> {
  for (const statement of program.body) {
    const node = statement.type === 'ExportNamedDeclaration' ? statement.declaration : statement;
    if (node?.type === 'FunctionDeclaration') yield { name: node.id.name, node, isSpecObject: false };
    if (node?.type !== 'VariableDeclaration') continue;
    for (const declarator of node.declarations) {
      if (declarator.id.type !== 'Identifier') continue;
      const { init } = declarator;
      const callee = init?.type === 'CallExpression' && init.callee.type === 'Identifier' && init.callee.name;
      const isSpecObject = init?.type === 'ObjectExpression' || callee === 'specification';
      yield { name: declarator.id.name, node: declarator, isSpecObject };
    }
  }
}

/** A package and a file in its `dist` directory. */
export type CompiledFile = Pick<SourceFile, 'transcription' | 'file'>;

/** The name of the module that a file transcribes, such as `Paxos`. */
export function moduleOf(location: CompiledFile): string {
  const module = findModule(location);
  if (module === undefined)
    throw new Error(`${location.transcription}/${location.file} does not transcribe any module`);
  return module;
}

/**
 * Like `moduleOf`, but returns undefined if the package has several modules and the file belongs to none of them.
 */
function findModule({ transcription, file }: CompiledFile): string | undefined {
  const modules = transcriptions.filter(({ package: name }) => name === transcription);
  const [only, second] = modules.map(({ specification }) => specification.name);
  if (second === undefined) return only;
  const [dir] = file.split('/');
  return modules.find(({ specification }) => specification.name === dir)?.specification.name;
}
