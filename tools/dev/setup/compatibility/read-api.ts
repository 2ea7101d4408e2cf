// Reads the public API from the declaration files of a built checkout. TypeScript 7 has no compiler API, so this uses TypeScript 6.
import { join } from 'node:path';
import ts from 'typescript6';
import { publishedPackages } from '../packages.mjs';
import type { Api, ObjectShape, Shape, Signature } from './api.js';

interface Reader {
  readonly checker: ts.TypeChecker;
  readonly shapes: Map<ts.Type, Shape>;
  readonly types: Record<string, Shape>;
  /** The types currently being traversed, each with a label once it is found to be recursive. */
  readonly inProgress: Map<ts.Type, string | undefined>;
  /** Maps each serialized shape to its label, so that equal types are stored once. */
  readonly labels: Map<string, string>;
}

/** Types whose serialized shape is longer than this are stored once, under a label. */
const maxInlineLength = 120;

export function readApi(root: string): Api {
  const entries = publishedPackages(root).flatMap(({ dir, manifest }) =>
    Object.entries(manifest.exports as Record<string, { readonly types: string }>)
      .filter(([path]) => path !== './package.json' && !path.endsWith('/internal'))
      .map(([path, { types }]) => ({ name: manifest.name + path.slice(1), file: join(root, dir, types) })),
  );
  const program = ts.createProgram(
    entries.map(({ file }) => file),
    {
      strict: true,
      module: ts.ModuleKind.NodeNext,
      lib: ['lib.es2023.d.ts', 'lib.es2024.sharedmemory.d.ts'],
      types: ['node'],
      typeRoots: [join(root, 'node_modules/@types')],
    },
  );
  const checker = program.getTypeChecker();
  const reader: Reader = { checker, shapes: new Map(), types: {}, inProgress: new Map(), labels: new Map() };
  const exports = entries.map(({ name, file }) => {
    const source = program.getSourceFile(file);
    const module = source && checker.getSymbolAtLocation(source);
    if (module === undefined) throw new Error(`${file} is missing or exports nothing; build ${root} first`);
    return [name, Object.fromEntries(exportsOf(reader, module))] as const;
  });
  return { exports: Object.fromEntries(exports), types: reader.types };
}

function exportsOf(reader: Reader, module: ts.Symbol): readonly (readonly [string, Shape])[] {
  const { checker } = reader;
  // The module's type has only the exports that exist at run time, so it excludes a class exported with `export type`.
  // Only a lookup by name also excludes a function that `export type *` re-exports.
  const moduleType = checker.getTypeOfSymbol(module);
  const existing = checker
    .getPropertiesOfType(moduleType)
    .filter(({ name }) => checker.getPropertyOfType(moduleType, name) !== undefined);
  const values = existing.map((symbol) => {
    const type = checker.getTypeOfSymbol(symbol);
    // The value of a string constant, such as a help text, may change.
    return [symbol.name, type.isStringLiteral() ? 'string' : describe(reader, type)] as const;
  });
  const types = checker.getExportsOfModule(module).flatMap((symbol) => {
    const target = symbol.flags & ts.SymbolFlags.Alias ? checker.getAliasedSymbol(symbol) : symbol;
    if (target.declarations === undefined) throw new Error(`cannot resolve the export ${symbol.name}`);
    if (!(target.flags & ts.SymbolFlags.Type)) return [];
    return [[`type ${symbol.name}`, describe(reader, checker.getDeclaredTypeOfSymbol(target))] as const];
  });
  return [...values, ...types].toSorted(([a], [b]) => (a < b ? -1 : 1));
}

function describe(reader: Reader, type: ts.Type): Shape {
  const { shapes, inProgress, types, labels } = reader;
  const known = primitive(type) ?? shapes.get(type);
  if (known !== undefined) return known;
  if (inProgress.has(type)) {
    const label = inProgress.get(type) ?? newLabel(reader, type);
    inProgress.set(type, label);
    return `#${label}`;
  }
  // A generic type can instantiate itself recursively without bound, as in `map<U>(…): List<U>`.
  const origin = originOf(type);
  if (origin !== undefined && [...inProgress.keys()].filter((outer) => originOf(outer) === origin).length > 2)
    return '*';

  inProgress.set(type, undefined);
  let shape = structure(reader, type);
  const text = JSON.stringify(shape);
  let label = inProgress.get(type);
  inProgress.delete(type);
  if (label !== undefined || text.length > maxInlineLength) {
    label ??= labels.get(text) ?? newLabel(reader, type);
    labels.set(text, label);
    types[label] = shape;
    shape = `#${label}`;
  }
  shapes.set(type, shape);
  return shape;
}

/** The generic declaration that a type instantiates, or undefined if Synod does not declare it. */
function originOf(type: ts.Type): ts.Symbol | undefined {
  const symbol = type.aliasSymbol ?? type.getSymbol();
  return symbol === undefined || isExternal(symbol) ? undefined : symbol;
}

function newLabel({ types }: Reader, type: ts.Type): string {
  const name = (type.aliasSymbol ?? type.getSymbol())?.name.replace(/^__.*/, '') ?? '';
  let label = name;
  for (let n = 2; label === '' || Object.hasOwn(types, label); n++) label = `${name}${n}`;
  types[label] = [];
  return label;
}

function primitive(type: ts.Type): Shape | undefined {
  const { flags } = type;
  if (type.isStringLiteral()) return `'${type.value}'`;
  if (flags & (ts.TypeFlags.VoidLike | ts.TypeFlags.Null | ts.TypeFlags.Never)) return [];
  if (flags & ts.TypeFlags.StringLike) return 'string';
  if (flags & ts.TypeFlags.NumberLike) return 'number';
  if (flags & ts.TypeFlags.BigIntLike) return 'bigint';
  if (flags & ts.TypeFlags.BooleanLike) return 'boolean';
  if (flags & ts.TypeFlags.ESSymbolLike) return 'symbol';
  if (flags & (ts.TypeFlags.Any | ts.TypeFlags.Unknown | ts.TypeFlags.NonPrimitive)) return 'unknown';
  return undefined;
}

function structure(reader: Reader, type: ts.Type): Shape {
  const { checker } = reader;
  if (type.isUnion()) {
    const members = type.types.flatMap((member) => describe(reader, member));
    const distinct = [...new Map(members.map((member) => [JSON.stringify(member), member])).values()];
    return distinct.length === 1 ? (distinct[0] as Shape) : distinct;
  }
  if (type.flags & ts.TypeFlags.Instantiable) {
    const constraint = checker.getBaseConstraintOfType(type);
    return constraint === undefined || constraint === type || primitive(constraint) === 'unknown'
      ? '*'
      : describe(reader, constraint);
  }
  const branded = type.isIntersection() ? type.types.map(primitive).find(Boolean) : undefined;
  return branded ?? externalShape(reader, type) ?? objectShape(reader, type);
}

function externalShape(reader: Reader, type: ts.Type): ObjectShape | undefined {
  const { checker } = reader;
  const symbol = type.getSymbol();
  const isTuple = checker.isTupleType(type);
  const isNominal = symbol !== undefined && symbol.flags & (ts.SymbolFlags.Class | ts.SymbolFlags.Interface);
  if (!isTuple && !(isNominal && isExternal(symbol))) return undefined;
  const reference = type as Partial<ts.TypeReference>;
  const count = reference.target?.typeParameters?.length ?? 0;
  const typeArguments = count === 0 ? [] : checker.getTypeArguments(type as ts.TypeReference).slice(0, count);
  return {
    external: symbol?.name.replace(/^Readonly/, '') ?? 'tuple',
    ...(count > 0 && { of: typeArguments.map((argument) => describe(reader, argument)) }),
  };
}

function objectShape(reader: Reader, type: ts.Type): ObjectShape {
  const { checker } = reader;
  const members = checker
    .getPropertiesOfType(type)
    .filter(isPublic)
    .map((member) => {
      // The compiler names a symbol key `__@iterator@23`.
      const name = member.name.replace(/^__(@.*)@\d+$/, '$1');
      const key = member.flags & ts.SymbolFlags.Optional ? `${name}?` : name;
      return [key, describe(reader, checker.getTypeOfSymbol(member))] as const;
    });
  const [index] = checker.getIndexInfosOfType(type);
  if (index !== undefined) members.push(['[]', describe(reader, index.type)]);
  const calls = type.getCallSignatures().map((call) => signature(reader, call));
  const constructors = type.getConstructSignatures().map((call) => signature(reader, call));
  return {
    ...(members.length > 0 && { members: Object.fromEntries(members) }),
    ...(calls.length > 0 && { calls }),
    ...(constructors.length > 0 && { constructors }),
  };
}

function signature(reader: Reader, call: ts.Signature): Signature {
  const { checker } = reader;
  const isRequired = ({ valueDeclaration: node }: ts.Symbol): boolean =>
    node === undefined ||
    !ts.isParameter(node) ||
    !(node.dotDotDotToken || checker.isOptionalParameter(node));
  return {
    parameters: call.parameters.map((parameter) => describe(reader, checker.getTypeOfSymbol(parameter))),
    required: call.parameters.filter(isRequired).length,
    returns: describe(reader, call.getReturnType()),
  };
}

function isPublic(member: ts.Symbol): boolean {
  const { name, valueDeclaration: node } = member;
  if (name.startsWith('#') || name === 'prototype') return false;
  if (
    node !== undefined &&
    ts.getCombinedModifierFlags(node) & ts.ModifierFlags.NonPublicAccessibilityModifier
  )
    return false;
  // Members inherited from `Error` or an array are not Synod's, but an iterator reveals the element type.
  return !isExternal(member) || /^__@(?:asyncI|i)terator@/.test(name);
}

/** Workspace packages resolve to their real paths, which are outside node_modules/.pnpm. */
function isExternal({ declarations = [] }: ts.Symbol): boolean {
  return (
    declarations.length > 0 &&
    declarations.every((node) => node.getSourceFile().fileName.includes('/node_modules/.pnpm/'))
  );
}
