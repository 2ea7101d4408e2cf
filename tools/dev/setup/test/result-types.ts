// Finds the named types that TypeScript can infer for a user's value. TypeScript 7 has no compiler API, so this uses
// TypeScript 6.
import { join } from 'node:path';
import ts from 'typescript6';

export interface ResultType {
  readonly name: string;
  /** The shortest way to get a value of the type, such as `prove()[].unchecked[]`. */
  readonly path: string;
  /** A reference to the type by its file. A type that its file does not export has none. */
  readonly reference: string | undefined;
}

interface Visit {
  readonly type: ts.Type;
  readonly path: string;
  /** Whether the user receives the value, as opposed to passing it. */
  readonly isResult: boolean;
}

type IsOwn = (symbol: ts.Symbol | undefined) => boolean;

/** A generic member can make new types without end. */
const maxVisits = 100_000;

/** Maps each entry point of a package that is installed in a project to the package's types in its results. */
export function resultTypes(
  project: string,
  packageName: string,
): ReadonlyMap<string, readonly ResultType[]> {
  const dir = join(project, 'node_modules', packageName);
  const manifest = JSON.parse(ts.sys.readFile(join(dir, 'package.json')) ?? '');
  const entries = Object.entries<{ types?: string }>(manifest.exports).flatMap(([subpath, { types }]) =>
    types === undefined ? [] : [{ name: packageName + subpath.slice(1), file: join(dir, types) }],
  );
  const program = ts.createProgram(
    entries.map(({ file }) => file),
    {
      strict: true,
      module: ts.ModuleKind.NodeNext,
      target: ts.ScriptTarget.ES2023,
      types: ['node'],
      typeRoots: [join(project, 'node_modules/@types')],
    },
  );
  const checker = program.getTypeChecker();
  const isOwn: IsOwn = (symbol) =>
    symbol?.declarations?.some((node) => node.getSourceFile().fileName.startsWith(`${dir}/`)) ?? false;
  return new Map(
    entries.map(({ name, file }) => {
      const source = program.getSourceFile(file);
      const module = source && checker.getSymbolAtLocation(source);
      if (module === undefined) throw new Error(`${file} is missing or exports nothing`);
      const found = [...namedResults(checker, module, isOwn)];
      return [name, found.flatMap(([symbol, path]) => describe(checker, symbol, path))];
    }),
  );
}

function namedResults(checker: ts.TypeChecker, module: ts.Symbol, isOwn: IsOwn): Map<ts.Symbol, string> {
  const found = new Map<ts.Symbol, string>();
  const seen = { results: new Set<ts.Type>(), arguments: new Set<ts.Type>() };
  const queue = checker.getPropertiesOfType(checker.getTypeOfSymbol(module)).flatMap((symbol): Visit[] => {
    const visit = { type: checker.getTypeOfSymbol(symbol), path: symbol.name, isResult: true };
    // A function or class is named with `typeof`, so its parameters are never written out.
    const { flags } = symbol.flags & ts.SymbolFlags.Alias ? checker.getAliasedSymbol(symbol) : symbol;
    return flags & (ts.SymbolFlags.Function | ts.SymbolFlags.Class)
      ? partsOf(checker, visit, isOwn)
      : [visit];
  });
  // Iterating an array also visits the elements added meanwhile.
  for (const visit of queue) {
    const { type, path, isResult } = visit;
    const visited = isResult ? seen.results : seen.arguments;
    if (visited.has(type)) continue;
    visited.add(type);
    if (visited.size > maxVisits) throw new Error(`the types of ${path} do not end`);
    const symbol = nameOf(type);
    if (isResult && symbol !== undefined && isOwn(symbol) && !found.has(symbol)) found.set(symbol, path);
    const parts = partsOf(checker, visit, isOwn);
    queue.push(...parts);
    // A method that is used as a value, or copied by a spread, is written out with its parameters.
    if (isResult) queue.push(...parts.map((part) => ({ ...part, isResult })));
  }
  return found;
}

function nameOf({ aliasSymbol, symbol }: ts.Type): ts.Symbol | undefined {
  const named = ts.SymbolFlags.Interface | ts.SymbolFlags.Class | ts.SymbolFlags.Enum;
  return aliasSymbol ?? (symbol?.flags & named ? symbol : undefined);
}

/** The types that are one step away. Of the types of other packages, such as `Promise`, only the arguments count. */
function partsOf(checker: ts.TypeChecker, { type, path, isResult }: Visit, isOwn: IsOwn): Visit[] {
  const parts: Visit[] = [];
  const add = (step: string, types: readonly (ts.Type | undefined)[] = [], isReceived = isResult): void => {
    for (const part of types) if (part) parts.push({ type: part, path: path + step, isResult: isReceived });
  };
  add('<>', type.aliasTypeArguments);
  // The checker flattens `Alias | undefined`, but writes it as it was declared, from the undocumented `origin`.
  if (type.isUnionOrIntersection()) add('', [(type as { origin?: ts.Type }).origin, ...type.types]);
  if (type.flags & ts.TypeFlags.Instantiable) add('', [type.getConstraint(), type.getDefault()]);
  if (!(type.flags & ts.TypeFlags.Object)) return parts;

  const { objectFlags } = type as ts.ObjectType;
  if (objectFlags & ts.ObjectFlags.Reference) add('[]', checker.getTypeArguments(type as ts.TypeReference));
  const isAnonymous = objectFlags & (ts.ObjectFlags.Anonymous | ts.ObjectFlags.Mapped);
  if (!isAnonymous && !isOwn(type.getSymbol())) return parts;

  for (const property of checker.getPropertiesOfType(type).filter(isPublic))
    add(`.${property.name}`, [checker.getTypeOfSymbol(property)]);
  for (const index of checker.getIndexInfosOfType(type)) add('[]', [index.type]);
  for (const signature of [...type.getCallSignatures(), ...type.getConstructSignatures()]) {
    add('()', [signature.getReturnType(), checker.getTypePredicateOfSignature(signature)?.type]);
    for (const parameter of signature.parameters)
      add(`(${parameter.name})`, [checker.getTypeOfSymbol(parameter)], !isResult);
  }
  return parts;
}

const isPublic = ({ valueDeclaration }: ts.Symbol): boolean =>
  valueDeclaration === undefined ||
  !(ts.getCombinedModifierFlags(valueDeclaration) & ts.ModifierFlags.NonPublicAccessibilityModifier);

function describe(checker: ts.TypeChecker, symbol: ts.Symbol, path: string): readonly ResultType[] {
  const declaration = symbol.declarations?.[0] as ts.InterfaceDeclaration | ts.TypeAliasDeclaration;
  const source = declaration.getSourceFile();
  const module = checker.getSymbolAtLocation(source);
  const exported = (module ? checker.getExportsOfModule(module) : []).find(
    (one) => (one.flags & ts.SymbolFlags.Alias ? checker.getAliasedSymbol(one) : one) === symbol,
  );
  // TypeScript writes out an alias that its file does not export, and its parts have been visited.
  if (exported === undefined && ts.isTypeAliasDeclaration(declaration) && !isRecursive(declaration))
    return [];
  // Constraints are not checked in a declaration file. With `any`, a union would collapse and lose its name.
  const typeArguments = declaration.typeParameters?.map(() => 'object').join(', ');
  const specifier = JSON.stringify(source.fileName.replace(/\.d\.ts$/, '.js'));
  const reference =
    exported && `import(${specifier}).${exported.name}${typeArguments ? `<${typeArguments}>` : ''}`;
  return [{ name: symbol.name, path, reference }];
}

/** A recursive alias cannot be written out in full. */
function isRecursive({ name, type }: ts.TypeAliasDeclaration): boolean {
  const refers = (node: ts.Node): boolean | undefined =>
    (ts.isTypeReferenceNode(node) && node.typeName.getText() === name.text) || node.forEachChild(refers);
  return refers(type) === true;
}
