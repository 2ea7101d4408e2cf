import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { dirname, join, relative, sep } from 'node:path';
import type { Comparison, Entry, Reference } from './compare-text.js';

/** `69 definitions: 54 transcribed, 15 exceptions` */
export function summary({ entries }: Comparison): string {
  const { definitions, transcribed, exceptions } = counts(entries);
  return `${definitions} definitions: ${transcribed} transcribed, ${exceptions} exceptions`;
}

/** How many definitions there are, how many have a counterpart of their own, and how many have none. */
export function counts(entries: readonly Entry[]): {
  readonly definitions: number;
  readonly transcribed: number;
  readonly exceptions: number;
} {
  const transcribed = entries.filter(({ counterparts }) => counterparts.length > 0).length;
  return { definitions: entries.length, transcribed, exceptions: entries.length - transcribed };
}

/**
 * A Markdown page with a table for each module: where each definition stands, and what transcribes it.
 *
 * @param comparison made with folders as they are seen from the current folder
 * @param root the folder of the repository
 * @param page the folder of the page, which links are seen from
 */
export function markdownPage(comparison: Comparison, root: string, page: string): string {
  const place = { root, page };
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
    const deployed = deployedFor(entries);
    const heads = [
      'definition',
      'stands in',
      'transcribed by',
      ...(deployed.length > 0 ? ['in a cluster'] : []),
    ];
    lines.push('', `## ${module}`, '', `| ${heads.join(' | ')} |`, `|${'---|'.repeat(heads.length)}`);
    for (const entry of entries) {
      const { specFile, specLine, reason } = entry;
      const code = [
        transcribedBy(entry, comparison)
          .map((found) => codeLink(found, place))
          .join(', '),
        reason ?? '',
      ];
      const cells = [
        definitionCell(entry),
        link({ file: specFile, line: specLine }, place),
        code.filter((part) => part !== '').join(': '),
        ...(deployed.length > 0 ? [deployedCell(entry, deployed, place)] : []),
      ];
      lines.push(`| ${cells.join(' | ')} |`);
    }
  }
  return `${lines.join('\n')}\n`;
}

/** The packages that run a module in a cluster. */
const runBy: { readonly [module: string]: string } = { Paxos: 'roles', ReplicatedLog: 'replica' };

/** The `cluster` group is a sibling of the package that transcribes the module. */
function deployedFor(entries: readonly Entry[]): readonly DeployedStep[] {
  const [first] = entries.flatMap(({ counterparts }) => counterparts);
  const running = runBy[entries[0]?.module ?? ''];
  if (first === undefined || running === undefined) return [];
  const actions = new Set(entries.map(({ name }) => name));
  const packages = dirname(
    first.file.split(sep).slice(0, first.file.split(sep).lastIndexOf('src')).join(sep),
  );
  return deployedSteps(join(packages, 'cluster', running, 'src')).filter(({ action }) => actions.has(action));
}

function deployedCell({ name }: Entry, deployed: readonly DeployedStep[], place: Place): string {
  return deployed
    .filter(({ action }) => action === name)
    .map(({ name: step, file }) => `\`${step}\` [${path(place.root, file)}](${path(place.page, file)})`)
    .join(', ');
}

function definitionCell({ name, kind }: Entry): string {
  return kind === 'definition' ? `\`${name}\`` : `\`${name}\`, ${kind}`;
}

/** Its own counterparts, or those of the module that it was taken over from. */
function transcribedBy(entry: Entry, { entries }: Comparison): readonly Reference[] {
  if (entry.takenFrom === undefined) return entry.counterparts;
  const isOther = ({ module, name }: Entry): boolean => module === entry.takenFrom && name === entry.name;
  return entries.find(isOther)?.counterparts ?? [];
}

function codeLink(reference: Reference, place: Place): string {
  const named = reference.counterpart === reference.name ? '' : `\`${reference.counterpart}\` `;
  return named + link(reference, place);
}

/** The places for which links are made: the folder at which their text begins, and the folder of the page. */
interface Place {
  readonly root: string;
  readonly page: string;
}

function link(
  { file, line }: { readonly file: string; readonly line: number },
  { root, page }: Place,
): string {
  return `[${path(root, file)}:${line}](${path(page, file)}#L${line})`;
}

function path(from: string, to: string): string {
  return relative(from, to).split(sep).join('/');
}

/** A function of the protocol as it is deployed, and the action of the specification that it takes. */
interface DeployedStep {
  readonly action: string;
  readonly name: string;
  readonly file: string;
}

/**
 * The functions in a folder that take actions. Each says which one it takes, in an effect that becomes a line of the node's
 * trace: `{ type: 'action', action: 'Phase1b', … }`.
 *
 * @returns none if there is no such folder, as where only compiled code is installed
 */
function deployedSteps(folder: string): readonly DeployedStep[] {
  if (!existsSync(folder)) return [];
  return readdirSync(folder, { recursive: true, encoding: 'utf8' })
    .filter((name) => name.endsWith('.ts') && !name.endsWith('.test.ts'))
    .toSorted()
    .flatMap((name) => stepsIn(join(folder, name)));
}

function stepsIn(file: string): readonly DeployedStep[] {
  const steps: DeployedStep[] = [];
  let name = '';
  for (const text of readFileSync(file, 'utf8').split('\n')) {
    name = /^(?:export )?function (\w+)/.exec(text)?.[1] ?? name;
    const action = /type: 'action', action: '(\w+)'/.exec(text)?.[1];
    if (action !== undefined) steps.push({ action, name, file });
  }
  return steps;
}
