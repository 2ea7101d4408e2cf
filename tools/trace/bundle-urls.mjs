// Rewrites uses of `import.meta.url`, so that paths relative to a module still resolve after bundling.
import { readFileSync } from 'node:fs';
import { dirname, join, relative, resolve, sep } from 'node:path';

const relativeUrl = (from, to) => relative(from, to).replaceAll(sep, '/');

/**
 * Returns a transform that replaces `import.meta.url` with the URL of the compiled file, wherever its package is
 * installed. If the file is itself an entry point, its location in the bundle is used instead.
 *
 * @param entries maps the name of each bundle entry to its file, relative to the workspace
 * @param dependencies the packages that the bundle can resolve
 */
export function createUrlRewriter({ workspace, bundle, entries, dependencies }) {
  const names = new Map(Object.entries(entries).map(([name, file]) => [resolve(workspace, file), name]));
  const pattern = /new URL\((['"])(\.[^'"]+)\1, import\.meta\.url\)|import\.meta\.url/g;

  function urlOf(file) {
    const [, dir, pathInPackage] = /^(.*?)\/((?:dist|library|src|package\.json)\b.*)$/.exec(
      relativeUrl(workspace, file),
    );
    if (join(workspace, dir) === import.meta.dirname) return ['import.meta.url', relativeUrl(bundle, file)];
    const { name } = JSON.parse(readFileSync(join(workspace, dir, 'package.json'), 'utf8'));
    if (!Object.hasOwn(dependencies, name)) {
      throw new Error(
        `${file} uses import.meta.url: add ${name} to the dependencies of tools/trace/package.json`,
      );
    }
    return [`import.meta.resolve('${name}/package.json')`, pathInPackage];
  }

  return (text, path) =>
    text.replace(pattern, (_, __, target) => {
      const file = target === undefined ? path : resolve(dirname(path), target);
      const name = names.get(file);
      // The others rely on Node to await them. This one reports its own exit code.
      const stub = `${name}.${name === 'supervised-process' ? 'cjs' : 'js'}`;
      const [base, relativePath] = name === undefined ? urlOf(file) : ['import.meta.url', stub];
      return `new URL('./${relativePath}', ${base})${target === undefined ? '.href' : ''}`;
    });
}
