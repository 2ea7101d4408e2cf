// V8 assumes that a module's imports, exports, functions and `var`s can change, and esbuild turns each top-level `const`
// into a `var`. Optimized code therefore loads and checks them at every use. In a block, they are compile-time constants.
import { parse } from 'acorn';
import { simple as walk } from 'acorn-walk';

/**
 * Moves the code of each chunk into a block. A variable that is reassigned stays a `var`, which belongs to the module,
 * so its importers still see it change.
 *
 * @param chunks maps the specifier by which the others import a chunk to its code. As in all output of esbuild, chunks
 * have no import cycles, and export only with `export { … }`
 * @returns the same map with the new code
 */
export function withConstantBindings(chunks) {
  const modules = new Map(Array.from(chunks, ([specifier, code]) => [specifier, analyze(code)]));
  return new Map(Array.from(modules, ([specifier, module]) => [specifier, rewrite(module, modules)]));
}

function analyze(code) {
  const program = parse(code, { ecmaVersion: 'latest', sourceType: 'module' });
  const imports = program.body.filter(({ type }) => type === 'ImportDeclaration');
  const exports = program.body.filter(({ type }) => type === 'ExportNamedDeclaration');
  const statements = program.body.filter((node) => !imports.includes(node) && !exports.includes(node));
  const reassigned = reassignedNames(program);
  const constants = new Set(statements.filter((node) => isConstant(node, reassigned)));
  const names = new Set([...constants].flatMap(declaredNames));
  const constantExports = exports
    .flatMap(({ specifiers }) => specifiers)
    .filter(({ local }) => names.has(local.name));
  return { code, body: program.body, imports, exports, statements, constants, constantExports };
}

/** Ignores scopes, so it may list too many. */
function reassignedNames(program) {
  const names = new Set();
  const add = (target) => {
    if (target.type === 'MemberExpression' || target.type === 'VariableDeclaration') return;
    walk(target, { VariablePattern: ({ name }) => names.add(name) }, undefined, undefined, 'Pattern');
  };
  walk(program, {
    AssignmentExpression: ({ left }) => add(left),
    UpdateExpression: ({ argument }) => add(argument),
    ForInStatement: ({ left }) => add(left),
    ForOfStatement: ({ left }) => add(left),
  });
  return names;
}

/** TypeScript does not allow assigning to a function. */
function isConstant({ type, declarations }, reassigned) {
  if (type !== 'VariableDeclaration') return type === 'FunctionDeclaration';
  return declarations.every(
    ({ id, init }) => id.type === 'Identifier' && init !== null && !reassigned.has(id.name),
  );
}

function declaredNames(node) {
  return (node.declarations ?? [node]).map(({ id }) => id.name);
}

function rewrite({ code, body, imports, exports, statements, constants, constantExports }, modules) {
  const textOf = (node) => {
    const comments = code.slice(body[body.indexOf(node) - 1]?.end ?? 0, node.start);
    const text = code.slice(node.start, node.end);
    return comments.trimStart() + (constants.has(node) ? text.replace(/^var /, 'const ') : text);
  };
  const constantImports = imports.flatMap(({ source, specifiers }) =>
    specifiers.filter(({ imported }) =>
      modules.get(source.value)?.constantExports.some(({ exported }) => exported.name === imported?.name),
    ),
  );
  return [
    ...imports.map(textOf),
    `var $imports = { ${localNames(constantImports)} };`,
    '{',
    `const { ${localNames(constantImports)} } = $imports;`,
    ...statements.map(textOf),
    `var $exports = { ${localNames(constantExports)} };`,
    '}',
    `const { ${localNames(constantExports)} } = $exports;`,
    ...exports.map(textOf),
  ].join('\n');
}

function localNames(specifiers) {
  return [...new Set(specifiers.map(({ local }) => local.name))].join(', ');
}
