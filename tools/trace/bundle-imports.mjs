// Redirects imports from the packages below to the files that define the imported names. An entry point exports
// everything, so a command that imported it would load modules, such as zod, that only other commands need.
import { readFileSync } from 'node:fs';
import { dirname } from 'node:path';

const packages =
  'conformance explorer model-testing models monitors state-space tlc tlc-comparison trace-validation validate';
const entryPoint = `@synod/(?:${packages.replaceAll(' ', '|')})(?:/[^']*)?`;
const staticImport = new RegExp(`^import \\{([^}]*)\\} from '(${entryPoint})';$`, 'gm');
const dynamicImport = new RegExp(`const \\{([^}]*)\\} = await import\\('(${entryPoint})'\\)`, 'g');
const namespace = 'names';

/** Returns a transform that rewrites static and dynamic imports of the packages above. It expects the output of `tsc`. */
export function createImportRewriter({ onResolve, onLoad, resolveImport }) {
  const cache = new Map();

  /** Maps each export of a module to the file that defines it, and to its name there. */
  async function definitionsOf(specifier, resolveDir) {
    const { path } = await resolveImport(specifier, { kind: 'import-statement', resolveDir });
    if (!cache.has(path)) cache.set(path, readDefinitions(path));
    return cache.get(path);
  }

  async function readDefinitions(path) {
    const text = readFileSync(path, 'utf8');
    const local = text.matchAll(/^export (?:async )?(?:function\*?|class|const) (\w+)/gm);
    const definitions = new Map(Array.from(local, ([, name]) => [name, { file: path, name }]));
    const code = text.replaceAll(/^\s*(?:\/\/.*|\/\*\*.*\*\/)$/gm, '');
    for (const [, clause, specifier] of code.matchAll(/^export (\*|\{[^}]*\}) from '(.*)';$/gm)) {
      const source = await definitionsOf(specifier, dirname(path));
      const names = clause === '*' ? [...source.keys()].join() : clause.slice(1, -1);
      for (const [name, alias] of splitNames(names))
        if (source.has(name)) definitions.set(alias, source.get(name));
    }
    return definitions;
  }

  /** Splits `keyword { names } from 'specifier'` into one statement per name. */
  async function splitStatement(keyword, names, specifier, resolveDir) {
    const definitions = await definitionsOf(specifier, resolveDir);
    const statements = splitNames(names).map(([imported, alias]) => {
      const { file = specifier, name = imported } = definitions.get(imported) ?? {};
      return `${keyword} { ${name} as ${alias} } from ${JSON.stringify(file)};`;
    });
    return statements.join(' ');
  }

  // A dynamic import needs a single module, so a virtual one is generated that exports only the requested names.
  onResolve({ filter: /^names:/ }, ({ path, resolveDir }) => ({ path, namespace, pluginData: resolveDir }));
  onLoad({ filter: /^names:/, namespace }, async ({ path, pluginData: resolveDir }) => {
    const [, names, specifier] = /^names:(.*) of (.*)$/.exec(path);
    return { contents: await splitStatement('export', names, specifier, resolveDir), resolveDir };
  });

  return async (text, path) => {
    let replaced = text.replace(dynamicImport, (_, names, specifier) => {
      const exported = names.replaceAll(/:[^,]*|\s/g, '');
      return `const {${names}} = await import('names:${exported} of ${specifier}')`;
    });
    for (const [statement, names, specifier] of text.matchAll(staticImport)) {
      replaced = replaced.replace(statement, await splitStatement('import', names, specifier, dirname(path)));
    }
    return replaced;
  };
}

/** Parses `a, b as c` into pairs of a name and its alias. */
function splitNames(names) {
  return names
    .split(',')
    .map((entry) => entry.trim().split(' as '))
    .filter(([name]) => name !== '')
    .map(([name, alias = name]) => [name, alias]);
}
