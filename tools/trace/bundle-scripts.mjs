// Converts the chunks from modules to the scripts that src/loader/load.ts runs. Each is one function, whose imports are
// constants. Optimized code gains too: it loads and checks a module's variables at every use, but not a function's.
import { parse } from 'acorn';
import { simple as walk } from 'acorn-walk';

/**
 * An exported variable that is reassigned becomes a getter function, so that its importers still see it change.
 *
 * @param chunks maps the specifier by which the others import a chunk to its code. As in all output of esbuild, chunks
 * have no import cycles, export only with `export { … }`, and shadow none of their imports
 * @returns the same map with the new code
 */
export function toScripts(chunks) {
  const modules = new Map(Array.from(chunks, ([specifier, code]) => [specifier, analyze(code)]));
  return new Map(
    Array.from(modules, ([specifier, module]) => [specifier, rewrite(specifier, module, modules)]),
  );
}

function analyze(code) {
  const program = parse(code, { ecmaVersion: 'latest', sourceType: 'module' });
  const reassigned = reassignedNames(program);
  const exported = program.body
    .filter(({ type }) => type === 'ExportNamedDeclaration')
    .flatMap(({ specifiers }) => specifiers);
  const variables = exported.filter(({ local }) => reassigned.has(local.name));
  return { code, program, exported, getters: new Set(variables.map(({ exported: { name } }) => name)) };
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

function rewrite(specifier, { code, program, exported, getters }, modules) {
  const imports = program.body.filter(({ type }) => type === 'ImportDeclaration');
  const importedGetters = new Set(
    imports
      .flatMap(({ source, specifiers }) =>
        specifiers.filter(({ imported }) => modules.get(source.value)?.getters.has(imported.name)),
      )
      .map(({ local }) => local.name),
  );
  // The result of `import()` is used as it is.
  const changing = exported.find(
    ({ local, exported: { name } }) => getters.has(name) || importedGetters.has(local.name),
  );
  if (changing !== undefined && !specifier.startsWith('./chunk-'))
    throw new Error(
      `${specifier} exports ${changing.exported.name}, which is reassigned: import it statically`,
    );
  const edits = program.body
    .filter(({ type }) => /^(?:Import|ExportNamed)Declaration$/.test(type))
    .map(({ start, end }) => ({ start, end, text: '' }));
  walk(program, {
    ImportExpression: ({ start }) => edits.push({ start, end: start, text: '$' }),
    MetaProperty: ({ start, end, meta }) =>
      meta.name === 'import' && edits.push({ start, end, text: '$meta' }),
    Identifier: ({ end, name }) => importedGetters.has(name) && edits.push({ start: end, end, text: '()' }),
    Property({ start, shorthand, key }) {
      if (shorthand && importedGetters.has(key.name))
        edits.push({ start, end: start, text: `${key.name}: ` });
    },
  });
  let body = code;
  for (const { start, end, text } of edits.toSorted((a, b) => b.start - a.start))
    body = body.slice(0, start) + text + body.slice(end);
  const fields = exported.map(
    ({ local, exported: { name } }) => `${name}: ${getters.has(name) ? '() => ' : ''}${local.name}`,
  );
  return [
    "(async function ($import, $meta) {\n'use strict';",
    ...imports.flatMap(importStatements),
    body.replace(/^#!.*/, '').trim(),
    `return { ${fields.join(', ')} };\n})\n`,
  ].join('\n');
}

function importStatements({ source, specifiers }) {
  const module = `await $import(${source.raw});`;
  if (specifiers[0]?.type === 'ImportNamespaceSpecifier')
    return `const ${specifiers[0].local.name} = ${module}`;
  const names = specifiers.map(({ imported, local }) => `${imported?.name ?? 'default'}: ${local.name}`);
  return `const { ${names.join(', ')} } = ${module}`;
}
