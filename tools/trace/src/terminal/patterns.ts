// Glob patterns that no shell has expanded, as on Windows and in the inputs of the GitHub Action. Glob libraries have one
// setting for hidden files, but here `**` enters hidden directories while `*` passes over hidden files.
import { existsSync, readdirSync, statSync } from 'node:fs';
import { join, parse, relative, resolve, sep } from 'node:path';
import { InputError } from '@synod/tla';

export const isPattern = (path: string): boolean => /[*?]|\[.+\]|\{.*,.*\}/.test(path) && !existsSync(path);

export const isDirectory = (path: string): boolean =>
  existsSync(path) && statSync(path, { bigint: true }).isDirectory();

export const isRegularFile = (path: string): boolean =>
  existsSync(path) && statSync(path, { bigint: true }).isFile();

/**
 * Replaces each pattern with its matches. A file is added once, because a repeated trace would repeat its events.
 *
 * @throws InputError `no-file` if a pattern matches nothing
 */
export function expandPatterns(
  paths: readonly string[],
  accepts: (match: string) => boolean = () => true,
): readonly string[] {
  const seen = new Set(paths.map((path) => resolve(path)));
  return paths.flatMap((path) => {
    if (!isPattern(path)) return [path];
    const literal = matchesOf(path);
    const matches = (
      literal.length > 0 || alternatives(path).length === 1
        ? literal
        : alternatives(path).flatMap(matchesOfAlternative)
    ).filter(accepts);
    if (matches.length === 0) throw new InputError('no-file', `no file matches ${path}`);
    return matches.filter((match) => !seen.has(resolve(match)) && seen.add(resolve(match)));
  });
}

/** One alternative may match nothing, but a file or directory that it spells out must exist. */
function matchesOfAlternative(pattern: string): readonly string[] {
  const file = pattern.replace(/[^/]*[*?[].*/s, '') || '.';
  if (!existsSync(file)) throw new InputError('no-file', 'no such file', { file });
  return isPattern(pattern) ? matchesOf(pattern) : [pattern];
}

function matchesOf(pattern: string): readonly string[] {
  const { root } = parse(pattern);
  const parts = partsOf(pattern.slice(root.length));
  const found = parts.reduce((dirs, part) => dirs.flatMap((dir) => matchesIn(dir, part)), [root || '.']);
  return parts.includes('**') ? found.flatMap(descendants).filter((file) => !isDirectory(file)) : found;
}

const maxAlternatives = 1000;

/** Expands `{a,b}`, innermost braces first. */
function alternatives(pattern: string): readonly string[] {
  const [, before, list, after] = /^(.*)\{([^{}]*,[^{}]*)\}(.*)$/s.exec(pattern) ?? [];
  if (list === undefined) return [pattern];
  const all = list.split(',').flatMap((one) => alternatives(`${before}${one}${after}`));
  if (all.length <= maxAlternatives) return all;
  throw new InputError('options', `a pattern can have at most ${maxAlternatives} alternatives in braces`);
}

/** Keeps one spelling of each path. */
export const distinctPaths = (paths: readonly string[]): readonly string[] => [
  ...new Map(paths.map((path) => [resolve(path), path])).values(),
];

/** As in the path filters of a workflow, `**.json` matches at any depth. */
function partsOf(pattern: string): readonly string[] {
  return pattern
    .replaceAll(sep, '/')
    .replaceAll(/(?<=^|\/)\*\*(?=[^/*])/g, '**/*')
    .split('/');
}

/**
 * Whether `--exclude` matches a file or one of its directories. As in .gitignore, a pattern that is a single name matches
 * at any depth, and any other is relative to the working directory.
 */
export function exclusionTest(patterns: readonly string[] = []): (file: string) => boolean {
  const expressions = [...patterns, ...patterns.flatMap(alternatives)].filter(Boolean).map((pattern) => {
    const isName = !partsOf(pattern).slice(1).some(Boolean);
    const parts = [...(isName ? ['**'] : []), ...partsOf(relative('.', pattern))];
    // `dir/**` is what a directory contains, and never a file called dir.
    if (parts.at(-1) === '**' || pattern.endsWith('/')) parts.push('*');
    return new RegExp(
      `^${parts.map((part) => (part === '**' ? '(?:[^/]+/)*' : `${nameSource(part)}/`)).join('')}`,
    );
  });
  return (file) =>
    expressions.some((expression) => expression.test(`${relative('.', file).replaceAll(sep, '/')}/`));
}

const characterClasses: Readonly<Record<string, string>> = {
  digit: '0-9',
  xdigit: '0-9a-fA-F',
  lower: 'a-z',
  upper: 'A-Z',
  alpha: 'a-zA-Z',
  alnum: '0-9a-zA-Z',
};

function matchesIn(dir: string, part: string): readonly string[] {
  if (!isDirectory(dir)) return [];
  if (part === '**') return descendants(dir).filter(isDirectory);
  if (!/[*?[]/.test(part)) return [join(dir, part)].filter(existsSync);
  const name = new RegExp(`^${part.startsWith('.') ? '' : '(?!\\.)'}${nameSource(part)}$`, 's');
  return readdirSync(dir)
    .filter((entry) => name.test(entry))
    .toSorted()
    .map((entry) => join(dir, entry));
}

/** The regular expression for one name of a pattern. */
function nameSource(part: string): string {
  const ranges = part.replaceAll(/\[:(\w+):\]/g, (whole, name: string) => characterClasses[name] ?? whole);
  return ranges.replaceAll(/\\\W|\[[!^]?(?:\][^\]\\]*|[^\]\\]+)\]|[^\w\u0080-\uffff]/g, (token) => {
    // As in a shell, a `]` that comes first in a set is one of its characters.
    if (token.length > 1) return token.replace(/^\[!/, '[^').replace(/^(\[\^?)\]/, '$1\\]');
    return { '*': '[^/]*', '?': '[^/]' }[token] ?? `\\${token}`;
  });
}

/** A path and all that it contains, except links to directories. */
function descendants(path: string): readonly string[] {
  if (!isDirectory(path)) return [path];
  const children = readdirSync(path, { withFileTypes: true })
    .filter((entry) => !entry.isSymbolicLink() || !isDirectory(join(path, entry.name)))
    .map(({ name }) => join(path, name));
  return [path, ...children.toSorted().flatMap(descendants)];
}
