// Redirects imports from @synod/conformance, @synod/explorer, @synod/models and @synod/tlc to the files that define the
// imported names. An entry point exports everything, so a command that imported it would load modules, such as zod,
// that only other commands need.
import { readFileSync } from 'node:fs';
import { dirname, resolve } from 'node:path';

const namespace = 'names';

/** Returns a transform that rewrites static and dynamic imports of the packages above. It expects the output of `tsc`. */
export function createImportRewriter({ onResolve, onLoad, resolveImport }) {
  const cache = new Map();

  async function definingFiles(specifier, resolveDir) {
    const { path } = await resolveImport(specifier, { kind: 'import-statement', resolveDir });
    if (!cache.has(path)) cache.set(path, exportsOf(path));
    return cache.get(path);
  }

  /** Splits `keyword { names } from 'specifier'` into one statement per name. */
  async function splitStatement(keyword, names, specifier, resolveDir) {
    const files = await definingFiles(specifier, resolveDir);
    return splitNames(names)
      .map((name) => `${keyword} { ${name} } from '${files.get(name.split(' as ')[0]) ?? specifier}';`)
      .join(' ');
  }

  // A dynamic import needs a single module, so a virtual one is generated that exports only the requested names.
  onResolve({ filter: /^names:/ }, ({ path, resolveDir }) => ({ path, namespace, pluginData: resolveDir }));
  onLoad({ filter: /^names:/, namespace }, async ({ path, pluginData: resolveDir }) => {
    const [, names, specifier] = /^names:(.*) of (.*)$/.exec(path);
    return { contents: await splitStatement('export', names, specifier, resolveDir), resolveDir };
  });

  return async (text, path) => {
    let replaced = text.replace(
      /const \{([^}]*)\} = await import\('(@synod\/(?:conformance|models)(?:\/internal)?)'\)/g,
      (_, names, specifier) =>
        `const {${names}} = await import('names:${splitNames(names)} of ${specifier}')`,
    );
    const imports = text.matchAll(
      /^import \{([^}]*)\} from '(@synod\/(?:conformance|explorer|models|tlc)(?:\/.*)?)';$/gm,
    );
    for (const [statement, names, specifier] of imports) {
      replaced = replaced.replace(statement, await splitStatement('import', names, specifier, dirname(path)));
    }
    return replaced;
  };
}

/** Maps each export of a file to the file that defines it. */
function exportsOf(path) {
  const text = readFileSync(path, 'utf8');
  const resolveFile = (file) => (file.startsWith('.') ? resolve(dirname(path), file) : file);
  return new Map([
    ...Array.from(text.matchAll(/^export \* from '(.*)';$/gm), ([, file]) => [
      ...exportsOf(resolveFile(file)),
    ]).flat(),
    ...Array.from(text.matchAll(/^export \{([^}]*)\} from '(.*)';$/gm), ([, names, file]) =>
      splitNames(names).map((name) => [name, resolveFile(file)]),
    ).flat(),
    ...Array.from(text.matchAll(/^export (?:async )?(?:function\*?|class|const) (\w+)/gm), ([, name]) => [
      name,
      path,
    ]),
  ]);
}

function splitNames(names) {
  return names
    .split(',')
    .map((name) => name.trim())
    .filter((name) => name !== '');
}
