// Reads the compiled files of the transcriptions, which are what runs, and evaluates their top level.
import { existsSync, readFileSync } from 'node:fs';
import { createRequire, SourceMap } from 'node:module';
import { dirname, resolve } from 'node:path';
import { fileURLToPath } from 'node:url';
import { type AnyNode, type Identifier, type Literal, parse, type Token, tokTypes } from 'acorn';
import { type Origin, refuse } from '../formula/term.js';
import { type Environment, evaluate } from './expression.js';
import { closure, named } from './function.js';
import { globals, libraries } from './library.js';
import { opaque, storable, type Value } from './value.js';

/** Looks up an export of a file. */
export type Exports = (name: string) => Value | undefined;

/** Texts that are read in place of compiled files, by path. */
export type Overlay = ReadonlyMap<string, string>;

/** Returns a function that loads each file once. */
export function createLoader(overlay: Overlay): (path: string) => Exports {
  const loaded = new Map<string, Exports>();
  const entryPoints = [
    [import.meta.resolve('@synod/tla'), libraries.tla],
    [import.meta.resolve('@synod/spec'), libraries.spec],
  ] as const;
  for (const [url, library] of entryPoints) loaded.set(fileURLToPath(url), (name) => library.get(name));
  return function load(path: string): Exports {
    const exports = loaded.get(path) ?? loadFile(path, overlay.get(path) ?? readFileSync(path, 'utf8'), load);
    loaded.set(path, exports);
    return exports;
  };
}

const nameOf = (node: Identifier | Literal): string =>
  node.type === 'Identifier' ? node.name : String(node.value);

function loadFile(path: string, text: string, load: (path: string) => Exports): Exports {
  const names = new Map(globals);
  const env: Environment = { lookUp: (name) => names.get(name), originOf: originsIn(path, text), closure };
  const loadSource = (source: Literal): Exports => {
    const specifier = nameOf(source);
    if (specifier.startsWith('.')) return load(resolve(dirname(path), specifier));
    const file = specifier.startsWith('file:')
      ? fileURLToPath(specifier)
      : createRequire(path).resolve(specifier);
    return file === specifier ? refuse(`the import of ${specifier}`, env.originOf(source)) : load(file);
  };
  const onToken = (token: Token): void => {
    // It is hoisted even out of code that never runs.
    if (token.type === tokTypes._var) refuse('var', env.originOf(token));
  };
  const { body } = parse(text, { ecmaVersion: 'latest', sourceType: 'module', onToken });
  // An entry point also re-exports code that is no transcription, so a re-export is followed only on demand.
  const exported = new Map<string, () => Value | undefined>();
  const exportedWhole: Literal[] = [];
  for (const node of body) {
    if (node.type !== 'ImportDeclaration') continue;
    const exports = loadSource(node.source);
    for (const part of node.specifiers) {
      const value = part.type === 'ImportSpecifier' ? exports(nameOf(part.imported)) : undefined;
      names.set(part.local.name, value ?? opaque(part.local.name));
    }
  }
  for (const node of body) {
    if (node.type === 'ImportDeclaration') continue;
    if (node.type === 'ExportAllDeclaration' && !node.exported) exportedWhole.push(node.source);
    else if (node.type === 'ExportNamedDeclaration' && !node.declaration) {
      const { source } = node;
      for (const { local, exported: name } of node.specifiers)
        exported.set(nameOf(name), () => (source ? loadSource(source) : env.lookUp)(nameOf(local)));
    } else {
      const isExport = node.type === 'ExportNamedDeclaration';
      for (const [name, value] of declarations(isExport ? (node.declaration as AnyNode) : node, env)) {
        if (globals.has(name)) refuse(`a definition of ${name}`, env.originOf(node));
        names.set(name, named(name, value));
        if (isExport) exported.set(name, () => names.get(name));
      }
    }
  }
  return (name) =>
    exported.has(name)
      ? (exported.get(name)?.() ?? opaque(name))
      : exportedWhole.map((source) => loadSource(source)(name)).find((value) => value !== undefined);
}

/** Any other statement could have an effect on the definitions. */
function* declarations(node: AnyNode, env: Environment): Iterable<readonly [string, Value]> {
  const at = env.originOf(node);
  if (node.type === 'FunctionDeclaration' && node.id) return yield [node.id.name, closure(node, env)];
  if (node.type !== 'VariableDeclaration' || node.kind !== 'const')
    refuse(`this ${node.type} at the top level`, at);
  for (const { id, init } of node.declarations)
    yield [
      id.type === 'Identifier' ? id.name : refuse('this pattern', at),
      storable(evaluate(init as AnyNode, env), at),
    ];
}

/** Maps the nodes of a compiled file to their TypeScript lines. */
function originsIn(path: string, text: string): (node: { readonly start: number }) => Origin {
  let map: SourceMap | undefined;
  return ({ start }) =>
    () => {
      const before = text.slice(0, start).split('\n');
      // A compiled file is still a place to look.
      if (!existsSync(`${path}.map`)) return { file: path, line: before.length };
      map ??= new SourceMap(JSON.parse(readFileSync(`${path}.map`, 'utf8')));
      const entry = map.findEntry(before.length - 1, before.at(-1)?.length ?? 0);
      if (!('originalLine' in entry)) return { file: path, line: before.length };
      return { file: resolve(dirname(path), entry.originalSource), line: entry.originalLine + 1 };
    };
}
