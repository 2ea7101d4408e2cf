// Reads the files that run, TypeScript or JavaScript, and evaluates their top level.
import { existsSync, readFileSync } from 'node:fs';
import { createRequire, isBuiltin, SourceMap, stripTypeScriptTypes } from 'node:module';
import { dirname, resolve } from 'node:path';
import { fileURLToPath } from 'node:url';
import { lazy } from '@synod/tla';
import { type AnyNode, type Identifier, type Literal, parse, type Token, tokTypes } from 'acorn';
import { type Origin, refuse } from '../formula/term.js';
import { type Environment, evaluate, refuseSyntax } from './expression.js';
import { closure, declare, hoist } from './function.js';
import { globals, tlaLibrary } from './library.js';
import { specLibrary } from './spec-library.js';
import { object, opaque, type Value } from './value.js';

/** The exports of a file. An entry point also re-exports code that is no transcription, so each is read on demand. */
export interface Exports {
  readonly get: (name: string) => Value | undefined;
  readonly names: () => readonly string[];
}

/** Texts that are read in place of files, by path. */
export type Overlay = ReadonlyMap<string, string>;

function library(table: Readonly<Record<string, Value>>): Exports {
  return {
    get: (name) => (Object.hasOwn(table, name) ? table[name] : undefined),
    names: () => Object.keys(table),
  };
}

/** Returns a function that loads each file once. */
export function createLoader(overlay: Overlay): (path: string) => Exports {
  const loaded = new Map<string, Exports | undefined>();
  for (const [name, table] of Object.entries({ tla: tlaLibrary, spec: specLibrary }))
    for (const path of [
      `synod/${name}`,
      `@synod/${name}`,
      fileURLToPath(import.meta.resolve(`@synod/${name}`)),
    ])
      loaded.set(path, library(table));
  const locate = (specifier: string, from: string): string => {
    if (loaded.has(specifier)) return specifier;
    if (specifier.startsWith('file:')) return fileURLToPath(specifier);
    if (!specifier.startsWith('.')) return createRequire(from).resolve(specifier);
    // As in vitest, `./a.js` and `./a` may mean `./a.ts`.
    const path = resolve(dirname(from), specifier);
    return /\.m?[jt]s$/.test(path) && existsSync(path) ? path : path.replace(/(?:\.(m?)js)?$/, '.$1ts');
  };
  return function load(path: string): Exports {
    if (loaded.has(path))
      return loaded.get(path) ?? refuse('files that import each other', () => ({ file: path, line: 1 }));
    loaded.set(path, undefined);
    try {
      const text = overlay.get(path) ?? readFileSync(path, 'utf8');
      const exports = loadFile(path, text, (specifier) => load(locate(specifier, path)));
      loaded.set(path, exports);
      return exports;
    } catch (error) {
      loaded.delete(path);
      throw error;
    }
  };
}

const nameOf = (node: Identifier | Literal): string =>
  node.type === 'Identifier' ? node.name : String(node.value);

/** The JavaScript that Node runs, with every position kept. Its warning that this is experimental is not for users. */
function withoutTypes(text: string): string {
  const original = Object.getOwnPropertyDescriptor(process, 'emitWarning') as PropertyDescriptor;
  process.emitWarning = () => undefined;
  try {
    return stripTypeScriptTypes(text);
  } finally {
    Object.defineProperty(process, 'emitWarning', original);
  }
}

function parseFile(path: string, text: string, { originOf }: Environment): readonly AnyNode[] {
  const tokens: Token[] = [];
  const code = /\.m?ts$/.test(path) ? withoutTypes(text) : text;
  const { body } = parse(code, { ecmaVersion: 'latest', sourceType: 'module', onToken: tokens });
  // It is hoisted even out of code that never runs.
  const hoisted = tokens.find(({ type }) => type === tokTypes._var);
  if (hoisted !== undefined) refuse('var; write const', originOf(hoisted));
  return body;
}

function loadFile(path: string, text: string, load: (specifier: string) => Exports): Exports {
  const names = new Map(globals);
  const tagged = text.matchAll(/@spec \w+!(\S+)\s*\*\/\s*export (?:function\*?|const) (\w+)/g);
  const tags = new Map(Array.from(tagged, ([, definition, name]) => [name, definition]));
  const env: Environment = {
    lookUp: (name) => names.get(name),
    tagOf: (name) => tags.get(name),
    originOf: originsIn(path, text),
    closure,
  };
  const loadSource = (source: Literal): Exports => {
    try {
      return load(nameOf(source));
    } catch (error) {
      if (!('code' in Object(error))) throw error;
      return refuse(
        `the import of ${nameOf(source)}; keep the specification in files that import only Synod`,
        env.originOf(source),
      );
    }
  };
  const exported = new Map<string, () => Value | undefined>();
  const exportedWhole: Literal[] = [];
  const statements: AnyNode[] = [];
  for (const node of parseFile(path, text, env)) {
    if (node.type === 'ImportDeclaration') {
      // What Node offers has no meaning as a formula, but a file may use it elsewhere.
      const exports =
        node.specifiers.length > 0 && isBuiltin(nameOf(node.source)) ? library({}) : loadSource(node.source);
      const all = (): Value => object(exports.names().map((name) => [name, exports.get(name) as Value]));
      for (const part of node.specifiers) {
        const value =
          part.type === 'ImportNamespaceSpecifier'
            ? all()
            : exports.get(part.type === 'ImportSpecifier' ? nameOf(part.imported) : 'default');
        names.set(part.local.name, value ?? opaque(part.local.name));
      }
    } else if (node.type === 'ExportAllDeclaration' && !node.exported) exportedWhole.push(node.source);
    else if (node.type === 'ExportDefaultDeclaration')
      exported.set('default', () => evaluate(node.declaration, env));
    else if (node.type !== 'ExportNamedDeclaration') statements.push(node);
    else if (node.declaration) {
      const own = new Map<string, Value>();
      hoist([node.declaration], env, own);
      for (const name of own.keys()) exported.set(name, () => names.get(name));
      statements.push(node.declaration);
    } else
      for (const { local, exported: name } of node.specifiers)
        exported.set(nameOf(name), () =>
          (node.source ? loadSource(node.source).get : env.lookUp)(nameOf(local)),
        );
  }
  hoist(statements, env, names, true);
  for (const node of statements) {
    // Any other statement could have an effect on the definitions, and a function that nothing here calls on a `let`.
    if (node.type === 'VariableDeclaration' && node.kind === 'const') declare(node, env, names, true);
    else if (node.type === 'VariableDeclaration')
      refuse('a let at the top level; write const', env.originOf(node));
    else if (!['FunctionDeclaration', 'EmptyStatement'].includes(node.type))
      refuseSyntax(`${node.type} at the top level`, env.originOf(node));
  }
  return {
    get: (name) =>
      exported.has(name)
        ? (exported.get(name)?.() ?? opaque(name))
        : exportedWhole.map((source) => loadSource(source).get(name)).find((value) => value !== undefined),
    names: () => [...exported.keys(), ...exportedWhole.flatMap((source) => loadSource(source).names())],
  };
}

/** Maps the nodes of a file to their lines, which for a compiled file are those of its source. */
function originsIn(path: string, text: string): Environment['originOf'] {
  let map: SourceMap | undefined;
  const origins = new Map<number, Origin>();
  return ({ start }) =>
    origins.getOrInsertComputed(start, () =>
      lazy(() => {
        const before = text.slice(0, start).split('\n');
        if (!existsSync(`${path}.map`)) return { file: path, line: before.length };
        map ??= new SourceMap(JSON.parse(readFileSync(`${path}.map`, 'utf8')));
        const entry = map.findEntry(before.length - 1, before.at(-1)?.length ?? 0);
        if (!('originalLine' in entry)) return { file: path, line: before.length };
        return { file: resolve(dirname(path), entry.originalSource), line: entry.originalLine + 1 };
      }),
    );
}
