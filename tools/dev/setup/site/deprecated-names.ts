import { basename } from 'node:path';
import ts from 'typescript6';
import { code, commentText, nameOf, nodesOf, sourceFiles } from './declarations.js';

/** A section for each of the packages that has deprecated declarations. */
export function deprecatedNames(packageDirs: readonly string[]): string {
  const sections = packageDirs.flatMap((dir) => {
    const rows = groupedByAdvice(deprecations(dir)).map(
      ([names, advice = '']) => `| ${names} | ${advice.replaceAll('|', '\\|')} |`,
    );
    return rows.length === 0
      ? []
      : [`### ${basename(dir)}\n\n| Name | Advice |\n|---|---|\n${rows.join('\n')}`];
  });
  return [
    'Each heading names a package, and covers all its entry points. `synod/conformance` exports the public types of `state-space`, `tlc-comparison` and `trace-validation`.',
    ...sections.toSorted(),
  ].join('\n\n');
}

/** The name of each deprecated declaration in a package, with the advice of its tag. */
function deprecations(dir: string): readonly (readonly string[])[] {
  const advice = new Map<string, string>();
  for (const node of nodesOf(sourceFiles(dir), '@deprecated')) {
    const tag = ts.getJSDocDeprecatedTag(node);
    if (tag === undefined || nameOf(node) === '') continue;
    const owner = ts.findAncestor(node.parent, (ancestor) => nameOf(ancestor) !== '');
    advice.set(code(owner ? `${nameOf(owner)}.${nameOf(node)}` : nameOf(node)), commentText(tag));
  }
  return [...advice].toSorted(([a], [b]) => a.localeCompare(b, 'en'));
}

/** Many names share their advice, which is given once. */
function groupedByAdvice(rows: readonly (readonly string[])[]): readonly (readonly string[])[] {
  const names = new Map<string, readonly string[]>();
  for (const [name = '', advice = ''] of rows) names.set(advice, [...(names.get(advice) ?? []), name]);
  return Array.from(names, ([advice, group]) => [group.join(', '), advice]);
}
