import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { dirname, join, relative, sep } from 'node:path';
import type { Comparison, Entry, Reference } from './compare-text.js';

/** Summarizes a comparison, for example `69 definitions: 54 transcribed, 15 exceptions`. */
export function summary({ entries }: Comparison): string {
  const { definitions, transcribed, exceptions } = counts(entries);
  return `${definitions} definitions: ${transcribed} transcribed, ${exceptions} exceptions`;
}

/** Counts all definitions, those that have their own counterpart, and those that do not. */
export function counts(entries: readonly Entry[]): {
  readonly definitions: number;
  readonly transcribed: number;
  readonly exceptions: number;
} {
  const transcribed = entries.filter(({ counterparts }) => counterparts.length > 0).length;
  return { definitions: entries.length, transcribed, exceptions: entries.length - transcribed };
}

/**
 * Generates a Markdown page with a table per module that links each definition to its counterparts.
 *
 * @param comparison its paths must be absolute or relative to the working directory
 * @param root the repository root, which link texts are relative to
 * @param page the directory of the page, which link targets are relative to
 */
export function markdownPage(comparison: Comparison, root: string, page: string): string {
  const bases = { root, page };
  const modules = [...new Set(comparison.entries.map(({ module }) => module))];
  const lines = [
    '# Specifications and code',
    '',
    'For each definition of the specifications, the table names the function, type or field that was written from it. The comments at the',
    "ends of a function's lines quote the definition word for word, and `synod specrefs` fails when they do not. A definition without code of",
    'its own has the reason instead. The last column of Paxos and of ReplicatedLog names the functions that take the same action in a cluster.',
    '',
    `There are ${summary(comparison)}. This page is written by \`synod specrefs --write\`.`,
  ];
  for (const module of modules) {
    const entries = comparison.entries.filter((candidate) => candidate.module === module);
    const implementations = implementationsFor(entries);
    const headings = [
      'definition',
      'stands in',
      'transcribed by',
      ...(implementations.length > 0 ? ['in a cluster'] : []),
    ];
    lines.push('', `## ${module}`, '', `| ${headings.join(' | ')} |`, `|${'---|'.repeat(headings.length)}`);
    for (const entry of entries) {
      const { specFile, specLine, reason } = entry;
      const code = [
        transcribedBy(entry, comparison)
          .map((found) => codeLink(found, bases))
          .join(', '),
        reason ?? '',
      ];
      const cells = [
        definitionCell(entry),
        link({ file: specFile, line: specLine }, bases),
        code.filter((part) => part !== '').join(': '),
        ...(implementations.length > 0 ? [implementationCell(entry, implementations, bases)] : []),
      ];
      lines.push(`| ${cells.join(' | ')} |`);
    }
  }
  return `${lines.join('\n')}\n`;
}

/** The production package that implements each module. */
const productionPackages: { readonly [module: string]: string } = {
  Paxos: 'roles',
  ReplicatedLog: 'replica',
};

/** The `cluster` group is a sibling of the package that transcribes the module. */
function implementationsFor(entries: readonly Entry[]): readonly Implementation[] {
  const [first] = entries.flatMap(({ counterparts }) => counterparts);
  const packageName = productionPackages[entries[0]?.module ?? ''];
  if (first === undefined || packageName === undefined) return [];
  const actions = new Set(entries.map(({ name }) => name));
  const packages = dirname(
    first.file.split(sep).slice(0, first.file.split(sep).lastIndexOf('src')).join(sep),
  );
  return findImplementations(join(packages, 'cluster', packageName, 'src')).filter(({ action }) =>
    actions.has(action),
  );
}

function implementationCell(
  { name }: Entry,
  implementations: readonly Implementation[],
  bases: LinkBases,
): string {
  return implementations
    .filter(({ action }) => action === name)
    .map(({ name: step, file }) => `\`${step}\` [${path(bases.root, file)}](${path(bases.page, file)})`)
    .join(', ');
}

function definitionCell({ name, kind }: Entry): string {
  return kind === 'definition' ? `\`${name}\`` : `\`${name}\`, ${kind}`;
}

/** The entry's own counterparts, or those of the module that it shares them with. */
function transcribedBy(entry: Entry, { entries }: Comparison): readonly Reference[] {
  if (entry.takenFrom === undefined) return entry.counterparts;
  const isOther = ({ module, name }: Entry): boolean => module === entry.takenFrom && name === entry.name;
  return entries.find(isOther)?.counterparts ?? [];
}

function codeLink(reference: Reference, bases: LinkBases): string {
  const prefix = reference.counterpart === reference.name ? '' : `\`${reference.counterpart}\` `;
  return prefix + link(reference, bases);
}

/** Link texts are relative to `root`, and link targets to `page`. */
interface LinkBases {
  readonly root: string;
  readonly page: string;
}

function link(
  { file, line }: { readonly file: string; readonly line: number },
  { root, page }: LinkBases,
): string {
  return `[${path(root, file)}:${line}](${path(page, file)}#L${line})`;
}

function path(from: string, to: string): string {
  return relative(from, to).split(sep).join('/');
}

/** A production function, and the action of the specification that it implements. */
interface Implementation {
  readonly action: string;
  readonly name: string;
  readonly file: string;
}

/**
 * Finds the functions in a directory that implement actions. Each names its action in the effect that becomes a trace
 * event: `{ type: 'action', action: 'Phase1b', … }`.
 *
 * @returns an empty list if the directory does not exist, as in an installation without sources
 */
function findImplementations(folder: string): readonly Implementation[] {
  if (!existsSync(folder)) return [];
  return readdirSync(folder, { recursive: true, encoding: 'utf8' })
    .filter((name) => name.endsWith('.ts') && !name.endsWith('.test.ts'))
    .toSorted()
    .flatMap((name) => implementationsIn(join(folder, name)));
}

function implementationsIn(file: string): readonly Implementation[] {
  const steps: Implementation[] = [];
  let name = '';
  for (const text of readFileSync(file, 'utf8').split('\n')) {
    name = /^(?:export )?function (\w+)/.exec(text)?.[1] ?? name;
    const action = /type: 'action', action: '(\w+)'/.exec(text)?.[1];
    if (action !== undefined) steps.push({ action, name, file });
  }
  return steps;
}
