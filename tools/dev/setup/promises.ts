// What earlier versions promised: the names that packages export, the commands with their options, and the fields of `--json`.
// promises/names.json has them, each under the commit at which it was first promised. Names are only ever added:
//
//   npx tsx tools/dev/setup/promises.ts --add COMMIT [--of FOLDER]
//
// adds under COMMIT what the built clone in FOLDER (default: this one) has and the list lacks. Run it when a version is released.
import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { fileURLToPath, pathToFileURL } from 'node:url';
import { format, parseArgs } from 'node:util';
import { packageFolders } from './packages.mjs';

/** Names in groups: by entry point, by command, or by call. */
type Names = Readonly<Record<string, readonly string[]>>;

/** The promised names, by kind. */
export interface Promised {
  readonly exports: Names;
  readonly commands: Names;
  readonly json: Names;
}

const here = resolve(import.meta.dirname, '../../..');
const list = join(import.meta.dirname, 'promises/names.json');

/** The folder of files that commit 661145b wrote: a sample of each format. */
export const written: string = join(import.meta.dirname, 'compatibility/releases/661145b');

/** Makes the folder of a node of it again; a ledger has bytes that are not text, and is kept as base64. */
export function writtenFolder(): string {
  const folder = mkdtempSync(join(tmpdir(), 'synod-promises-'));
  writeFileSync(
    join(folder, 'ledger'),
    Buffer.from(readFileSync(join(written, 'ledger.base64'), 'utf8'), 'base64'),
  );
  return folder;
}

/** All promises, by the commit at which they were made first. */
export function promises(): Readonly<Record<string, Partial<Promised>>> {
  return JSON.parse(readFileSync(list, 'utf8')) as Record<string, Partial<Promised>>;
}

/** Each promised name of a kind that is not there, and since when it was promised. */
export function broken(kind: keyof Promised, now: Names): readonly string[] {
  return Object.entries(promises()).flatMap(([since, promised]) =>
    Object.entries(promised[kind] ?? {}).flatMap(([group, names]) =>
      names
        .filter((name) => !now[group]?.includes(name))
        .map((name) => `${group}: ${name} is gone, promised since ${since}`),
    ),
  );
}

/** The exported names of every entry point, as `npm run api` writes them down: a type as `type Name`. */
export function exportsOf(root: string): Names {
  const reports = packageFolders(root)
    .map((folder) => join(root, folder, 'api'))
    .flatMap((folder) => files(folder).map((file) => join(folder, file)));
  return Object.fromEntries(reports.toSorted().map((report) => [entryOf(report), exportedIn(report)]));
}

function files(folder: string): readonly string[] {
  try {
    return readdirSync(folder).filter((file) => file.endsWith('.api.md'));
  } catch {
    return [];
  }
}

/** `packages/checker/tla/api/tla-node.api.md` is the report of `@synod/tla/node`. */
function entryOf(report: string): string {
  const [, name = '', entry = ''] = /([^/\\]+)[/\\]api[/\\](.*)\.api\.md$/.exec(report) ?? [];
  return ['@synod', name, ...(entry === name ? [] : [entry.slice(name.length + 1)])].join('/');
}

function exportedIn(report: string): readonly string[] {
  const text = readFileSync(report, 'utf8');
  const declared = text.matchAll(
    /^export (?:declare |abstract )*(?<kind>function|const|class|interface|type|enum|namespace) (?<name>[\w$]+)/gm,
  );
  const listed = text.matchAll(/^export \{ (?:[\w$]+ as )?(?<name>[\w$]+) \}/gm);
  const names = [...declared, ...listed].map(({ groups }) => {
    const { kind = 'type', name = '' } = groups ?? {};
    return kind === 'interface' || kind === 'type' ? `type ${name}` : name;
  });
  return [...new Set(names)].toSorted();
}

/** As much of a command of commander as is looked at. */
interface Command {
  readonly commands: readonly Command[];
  readonly options: readonly { readonly long?: string; readonly short?: string; readonly hidden: boolean }[];
  name(): string;
  aliases(): readonly string[];
  parseAsync(from: readonly string[]): Promise<unknown>;
}

/** The program of a clone, unbundled. */
async function programOf(root: string): Promise<(finish: (exitCode: number) => void) => Command> {
  const { program } = (await import(pathToFileURL(join(root, 'tools/trace/dist/program.js')).href)) as {
    readonly program: (finish: (exitCode: number) => void) => Command;
  };
  return program;
}

/**
 * The commands, each with its options; `synod` has the global ones. What the help hides is not promised, but keeps a promise that was
 * made when the help showed it.
 */
export async function commandsOf(root: string, isHidden = true): Promise<Names> {
  const synod = (await programOf(root))(() => {});
  return Object.fromEntries(
    [synod, ...synod.commands].flatMap((command) =>
      [command.name(), ...command.aliases()].map((name) => [
        name,
        ['(the command)', ...optionsOf(command, isHidden)],
      ]),
    ),
  );
}

function optionsOf({ options }: Command, isHidden: boolean): readonly string[] {
  return options
    .filter(({ hidden }) => isHidden || !hidden)
    .flatMap(({ long, short }) => [long, short].filter((name) => name !== undefined))
    .toSorted();
}

/** Cheap calls that print JSON: each shows fields of its command. FOLDER is what a node of an earlier version wrote. */
const calls: readonly string[] = [
  'check MCPaxosOne',
  'specrefs',
  'live MCConsensusLive',
  'models',
  'mutants --list',
  'mutants --protocol --list',
  'show MCPaxosOne 3',
  'graph traces/tlc/MCPaxosOne --stats',
  'validate traces/executions/paxos.ndjson',
  'validate traces/executions/paxos-forgotten-promise.ndjson',
  'coverage --model MCConsensus traces/executions/consensus.ndjson',
  'generate --model MCPaxosOne --cover steps',
  'drive --model MCPaxosOne --roles',
  'simulate --seeds 1..40',
  'explore MCPaxosOne',
  'ledger FOLDER',
];

/** The fields that each call prints, as paths: `models[].name`. */
export async function fieldsOf(root: string, folder: string): Promise<Names> {
  const program = await programOf(root);
  const fields: Record<string, readonly string[]> = {};
  for (const call of calls) {
    const words = call.split(' ').map((word) => (word === 'FOLDER' ? folder : word));
    const inClone = words.map((word) => (word.startsWith('traces/') ? join(root, word) : word));
    const text = await printed(() => program(() => {}).parseAsync(['node', 'synod', ...inClone, '--json']));
    fields[call] = [...new Set(pathsIn(JSON.parse(text)))].toSorted();
  }
  return fields;
}

/** The output of something while it runs. */
export async function printed(run: () => Promise<unknown>): Promise<string> {
  const { stdout } = process;
  const write = stdout.write.bind(stdout);
  const log = console.log.bind(console);
  let text = '';
  stdout.write = (part: string | Uint8Array, ...rest: unknown[]): boolean => {
    text += typeof part === 'string' ? part : Buffer.from(part).toString();
    for (const each of rest) if (typeof each === 'function') each();
    return true;
  };
  console.log = (...values: unknown[]): void => {
    text += `${format(...values)}\n`;
  };
  try {
    await run();
  } finally {
    stdout.write = write;
    console.log = log;
  }
  return text;
}

/** Below these stand names of the specification, and of what ran. */
const given = /(?:^|\.)(?:state|derived|params|constants|variables|bindings|states\[\])$/;

function pathsIn(json: unknown, path = ''): readonly string[] {
  if (Array.isArray(json)) return json.flatMap((inner) => pathsIn(inner, `${path}[]`));
  if (typeof json !== 'object' || json === null || given.test(path)) return [path];
  const inner = Object.entries(json).flatMap(([name, value]) =>
    pathsIn(value, path === '' ? name : `${path}.${name}`),
  );
  return path === '' ? inner : [path, ...inner];
}

/** Adds to the list what a clone has and the list lacks. */
async function add(since: string, root: string): Promise<void> {
  const known = promises();
  const folder = writtenFolder();
  const now: Promised = {
    exports: exportsOf(root),
    commands: await commandsOf(root, false),
    json: await fieldsOf(root, folder),
  };
  const isNew = (kind: keyof Promised, group: string, name: string): boolean =>
    Object.values(known).every((promised) => promised[kind]?.[group]?.includes(name) !== true);
  const added = Object.entries(now).map(([kind, groups]) => [
    kind,
    Object.fromEntries(
      Object.entries(groups as Names)
        .map(
          ([group, names]) =>
            [group, names.filter((name) => isNew(kind as keyof Promised, group, name))] as const,
        )
        .filter(([, names]) => names.length > 0),
    ),
  ]);
  const all = { ...known, [since]: Object.fromEntries(added) as Partial<Promised> };
  writeFileSync(list, `${JSON.stringify(all, undefined, 1)}\n`);
  rmSync(folder, { recursive: true });
}

if (process.argv[1] === fileURLToPath(import.meta.url)) {
  const { values } = parseArgs({
    options: { add: { type: 'string' }, of: { type: 'string', default: here } },
  });
  if (values.add === undefined)
    throw new Error('give --add and the commit that the names are promised since');
  await add(values.add, resolve(values.of));
}
