// Imports from @synod/conformance, @synod/explorer, @synod/models and @synod/tlc go directly to the files that define the names. An entry point exports
// everything, so a command that used it would load parts, such as zod, that only others need.
import { readFileSync } from 'node:fs';
import { dirname, resolve } from 'node:path';

const namespace = 'names';

/** Replaces these imports, `import` and `await import` alike. Texts are as the compiler of TypeScript writes them. */
export function withoutEntryPoint({ onResolve, onLoad, find }) {
  const known = new Map();

  async function sources(specifier, resolveDir) {
    const { path } = await find(specifier, { kind: 'import-statement', resolveDir });
    if (!known.has(path)) known.set(path, exportsOf(path));
    return known.get(path);
  }

  /** Writes `keyword { names } from 'specifier'` as a statement for each name. */
  async function each(keyword, names, specifier, resolveDir) {
    const files = await sources(specifier, resolveDir);
    return split(names)
      .map((name) => `${keyword} { ${name} } from '${files.get(name.split(' as ')[0]) ?? specifier}';`)
      .join(' ');
  }

  // `await import` gives a module, and one of these names alone is made for it.
  onResolve({ filter: /^names:/ }, ({ path, resolveDir }) => ({ path, namespace, pluginData: resolveDir }));
  onLoad({ filter: /^names:/, namespace }, async ({ path, pluginData: resolveDir }) => {
    const [, names, specifier] = /^names:(.*) of (.*)$/.exec(path);
    return { contents: await each('export', names, specifier, resolveDir), resolveDir };
  });

  return async (text, path) => {
    let replaced = text.replace(
      /const \{([^}]*)\} = await import\('(@synod\/(?:conformance|models)(?:\/internal)?)'\)/g,
      (_, names, specifier) => `const {${names}} = await import('names:${split(names)} of ${specifier}')`,
    );
    const imports = text.matchAll(
      /^import \{([^}]*)\} from '(@synod\/(?:conformance|explorer|models|tlc)(?:\/.*)?)';$/gm,
    );
    for (const [statement, names, specifier] of imports) {
      replaced = replaced.replace(statement, await each('import', names, specifier, dirname(path)));
    }
    return replaced;
  };
}

/** The files that define what a file exports: itself, or others that it takes names from. */
function exportsOf(path) {
  const text = readFileSync(path, 'utf8');
  const from = (file) => (file.startsWith('.') ? resolve(dirname(path), file) : file);
  return new Map([
    ...Array.from(text.matchAll(/^export \* from '(.*)';$/gm), ([, file]) => [
      ...exportsOf(from(file)),
    ]).flat(),
    ...Array.from(text.matchAll(/^export \{([^}]*)\} from '(.*)';$/gm), ([, names, file]) =>
      split(names).map((name) => [name, from(file)]),
    ).flat(),
    ...Array.from(text.matchAll(/^export (?:async )?(?:function\*?|class|const) (\w+)/gm), ([, name]) => [
      name,
      path,
    ]),
  ]);
}

function split(names) {
  return names
    .split(',')
    .map((name) => name.trim())
    .filter((name) => name !== '');
}
