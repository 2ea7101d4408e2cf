// Extracts the error codes from the sources of the published packages, because most error classes type `code` as a string.
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import ts from 'typescript6';
import { publishedPackages } from '../packages.mjs';

/** The exported error classes whose constructor takes a code as its first argument. Codes are grouped by class, so they can move between files. */
const errorClasses = [
  'CodecError',
  'CommandRejectedError',
  'HistoryError',
  'InputError',
  'LogError',
  'RecorderError',
  'RuntimeError',
  'ScheduleError',
  'ServiceError',
  'SynodError',
];

/** The group of codes that are returned in a `code` property rather than thrown. */
const propertyGroup = 'property code';

/** An expression that yields an error code, and the code's group. If the expression is a lookup table or a tuple, `element` says which entry holds the code. */
type Origin = readonly [group: string, expression: ts.Node, element?: number | 'any' | undefined];

interface SourceFile {
  readonly text: string;
  /** Parses the file on first use: most files create no errors. */
  readonly nodes: () => readonly ts.Node[];
}

const codeInObject = /[{,]\s+code\s*[:,}]/;

/** Follows each code back from its constructor, through variables, tables and the parameters of helpers, to string literals. */
export function readErrorCodes(
  root: string,
  packageDirs: readonly string[] = publishedPackages(root).map(({ dir }) => dir),
): Readonly<Record<string, readonly string[]>> {
  const files = sourceFiles(root, packageDirs);
  const nodesWith = (pattern: RegExp): readonly ts.Node[] =>
    files.flatMap(({ text, nodes }) => (pattern.test(text) ? nodes() : []));
  const origins: Origin[] = nodesWith(codeInObject).flatMap((node) =>
    codeProperty(node, ['message', 'detail', 'type']),
  );
  const followCalls = (group: string, callee: string, index: number, scope?: ts.Node): void => {
    for (const node of scope ? callsAndObjectLiterals(scope) : nodesWith(callerFilePattern(callee))) {
      const isCall = (ts.isCallExpression(node) || ts.isNewExpression(node)) && calleeOf(node) === callee;
      const argument = isCall ? node.arguments?.[index] : undefined;
      if (argument !== undefined) origins.push([group, argument]);
    }
  };
  for (const name of errorClasses) followCalls(name, name, 0);

  const codes: Record<string, string[]> = {};
  const seen = new Map<ts.Node, Set<string>>();
  const markIfUnseen = (group: string, node: ts.Node): boolean =>
    !seen.get(node)?.has(group) && Boolean(seen.set(node, new Set(seen.get(node)).add(group)));
  for (const [group, node, element] of origins) {
    if (!markIfUnseen(group, node)) continue;
    if (ts.isStringLiteralLike(node) && /^[a-z][a-z\d]*(?:-[a-z\d]+)*$/.test(node.text))
      (codes[group] ??= []).push(node.text);
    if (ts.isElementAccessExpression(node)) origins.push([group, node.expression, element ?? 'any']);
    for (const value of valuesOf(node, element)) origins.push([group, value, element]);
    const declaration = ts.isIdentifier(node) ? declarationOf(node) : undefined;
    if (declaration === undefined) continue;
    if (ts.isObjectBindingPattern(declaration.name)) {
      // A function that finds the cause of an error returns its `code` and `reason`, and the caller throws it.
      const causes =
        node.getText() === 'code'
          ? nodesWith(codeInObject).flatMap((object) => codeProperty(object, ['reason']))
          : [];
      for (const [, expression] of causes) origins.push([group, expression]);
      continue;
    }
    const position = bindings(declaration).indexOf(node.getText());
    const isTuple = ts.isArrayBindingPattern(declaration.name);
    if (declaration.initializer) origins.push([group, declaration.initializer, isTuple ? position : element]);
    if (!ts.isParameter(declaration) || isTuple || element !== undefined || !markIfUnseen(group, declaration))
      continue;
    const { name, scope } = calleeNameAndScope(declaration.parent);
    if (name !== '' && !errorClasses.includes(name))
      followCalls(group, name, declaration.parent.parameters.indexOf(declaration), scope);
  }
  return Object.fromEntries(
    Object.keys(codes)
      .toSorted()
      .map((group) => [group, [...new Set(codes[group])].toSorted()]),
  );
}

/** Sources are read rather than build output, which may keep files that were renamed. */
function sourceFiles(root: string, packageDirs: readonly string[]): readonly SourceFile[] {
  const options = {
    languageVersion: ts.ScriptTarget.Latest,
    jsDocParsingMode: ts.JSDocParsingMode.ParseNone,
  };
  return packageDirs.flatMap((dir) =>
    readdirSync(join(root, dir, 'src'), { recursive: true, encoding: 'utf8' })
      .filter((name) => /(?<!\.test)\.tsx?$/.test(name))
      .map((name) => {
        const text = readFileSync(join(root, dir, 'src', name), 'utf8');
        let nodes: readonly ts.Node[] | undefined;
        return {
          text,
          nodes: () => (nodes ??= callsAndObjectLiterals(ts.createSourceFile(name, text, options, true))),
        };
      }),
  );
}

/** The calls and object literals within a node. */
function callsAndObjectLiterals(node: ts.Node, nodes: ts.Node[] = []): readonly ts.Node[] {
  if (ts.isCallExpression(node) || ts.isNewExpression(node) || ts.isObjectLiteralExpression(node))
    nodes.push(node);
  node.forEachChild((child) => void callsAndObjectLiterals(child, nodes));
  return nodes;
}

/** A `code` property is an error code if the same object has one of these `siblings`. Otherwise it may hold source code. */
function codeProperty(node: ts.Node, siblings: readonly string[]): readonly Origin[] {
  if (!ts.isObjectLiteralExpression(node)) return [];
  const code = node.properties.find((member) => nameOf(member) === 'code');
  if (code?.name === undefined || !node.properties.some((member) => siblings.includes(nameOf(member))))
    return [];
  return [[propertyGroup, ts.isPropertyAssignment(code) ? code.initializer : code.name]];
}

const nameOf = (node: ts.Node | undefined): string =>
  (node as ts.NamedDeclaration | undefined)?.name?.getText() ?? '';

/** Matches the files that can call a method (`.name`), or an exported function or class. */
function callerFilePattern(callee: string): RegExp {
  if (callee.startsWith('.')) return new RegExp(`\\${callee}\\(`);
  return new RegExp(`(?:import [^;]*|export (?:\\w+ )+|new (?:\\w+\\.)?)\\b${callee}\\b`);
}

function calleeOf(call: ts.CallExpression | ts.NewExpression): string {
  const { expression } = call;
  if (ts.isIdentifier(expression)) return expression.text;
  if (expression.kind !== ts.SyntaxKind.SuperKeyword)
    return `${ts.isNewExpression(call) ? '' : '.'}${nameOf(expression)}`;
  return (
    ts.findAncestor(expression, ts.isClassLike)?.heritageClauses?.[0]?.types[0]?.expression.getText() ?? ''
  );
}

/** The name by which a function is called (empty for a callback) and, unless other files can call it, the scope of that name. */
function calleeNameAndScope(helper: ts.SignatureDeclaration): {
  readonly name: string;
  readonly scope?: ts.Node;
} {
  const named = helper.name === undefined ? helper.parent : helper;
  const isMethod = ts.isMethodDeclaration(named) || ts.isPropertyAssignment(named);
  if (isMethod) return { name: `.${nameOf(named)}` };
  const isLocal =
    (ts.isVariableDeclaration(named) || ts.isFunctionDeclaration(named)) &&
    !(ts.getCombinedModifierFlags(named) & ts.ModifierFlags.Export);
  return { name: nameOf(named), ...(isLocal && { scope: named.getSourceFile() }) };
}

/** The subexpressions that can supply the value of an expression. */
function valuesOf(node: ts.Node, element: Origin[2]): readonly ts.Node[] {
  if (ts.isConditionalExpression(node)) return [node.whenTrue, node.whenFalse];
  if (ts.isBinaryExpression(node) && node.operatorToken.kind === ts.SyntaxKind.QuestionQuestionToken)
    return [node.left, node.right];
  if (ts.isParenthesizedExpression(node) || ts.isAsExpression(node)) return [node.expression];
  if (element === undefined) return [];
  if (ts.isArrayLiteralExpression(node))
    return node.elements.filter((_, index) => element === 'any' || index === element);
  if (ts.isObjectLiteralExpression(node))
    return node.properties.filter(ts.isPropertyAssignment).map(({ initializer }) => initializer);
  return [];
}

type Declaration = ts.ParameterDeclaration | ts.VariableDeclaration;

const bindings = ({ name }: Declaration): readonly string[] =>
  ts.isIdentifier(name) ? [name.text] : name.elements.map(nameOf);

/** The nearest enclosing parameter or variable with this name. */
function declarationOf(identifier: ts.Identifier): Declaration | undefined {
  const declares = (declaration: Declaration): boolean => bindings(declaration).includes(identifier.text);
  for (let scope: ts.Node = identifier; !ts.isSourceFile(scope);) {
    scope = scope.parent;
    const statements = ts.isBlock(scope) || ts.isSourceFile(scope) ? scope.statements : [];
    const variables = [...statements]
      .filter(ts.isVariableStatement)
      .flatMap(({ declarationList }) => [...declarationList.declarations]);
    const match = [...(ts.isFunctionLike(scope) ? scope.parameters : variables)].find(declares);
    if (match !== undefined) return match;
  }
  return undefined;
}
