import { spawn } from 'node:child_process';
import { existsSync, mkdtempSync, readdirSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, dirname, join } from 'node:path';
import { loadSpecification, openConfig } from '@synod/compiler/node/internal';
import { didYouMean } from '@synod/conformance/internal';
import { type PageContent, pageModels, pageText } from '@synod/page';
import { storyModels } from '@synod/page/internal';
import { logStories, stories } from '@synod/simulator';
import { InputError } from '@synod/tla';
import { decodeText } from '@synod/tla/internal';
import { paxosContent } from './paxos-run.js';

/** Options of `synod page`. */
export interface PageOptions {
  readonly out?: string;
}

/**
 * `synod page`: writes the web UI as an HTML file and opens it.
 *
 * @param args files, or the name of a story or a model
 * @throws InputError if a file cannot be read, or a module has a Java override
 */
export async function pageCommand(args: readonly string[], { out }: PageOptions): Promise<0> {
  const paths = expandFolders(args);
  const validated = await paxosContent(args, paths);
  const dependencies: string[] = [];
  const cfg = paths.find((path) => path.endsWith('.cfg'));
  for (const file of validated === undefined ? withTraceSpecification(paths) : [])
    if (file.endsWith('.tla')) dependencies.push(...(await moduleFiles(file, cfg)));
  const text = pageText(validated ?? contentOf(args, dependencies));
  const file = out ?? join(mkdtempSync(join(tmpdir(), 'synod-')), 'synod.html');
  writeFileSync(file, text);
  console.log(`${file}${out === undefined ? ': open this file if no browser starts' : ''}`);
  if (out === undefined) openInBrowser(file);
  return 0;
}

/** Returns the page's initial content: a story (narrated scenario), a bundled model, or files and their dependencies. */
export function contentOf(args: readonly string[], dependencies: readonly string[] = []): PageContent {
  const [first] = args;
  if (first === undefined) return {};
  if (args.length === 1 && !existsSync(first)) {
    const storyNames = [...stories, ...logStories].map(({ name }) => name);
    if (storyNames.includes(first)) return { place: `stories/${first}` };
    const models = pageModels();
    if (models.includes(first)) return { place: `specification/${first}` };
    const generated = storyModels(pageText());
    if (generated.has(first)) return { place: `specification/${generated.get(first)}/find` };
    const message = `no file, story or model named ${first}${didYouMean(first, [...storyNames, ...generated.keys(), ...models])}`;
    throw new InputError('missing-file', message);
  }
  const files = withTraceSpecification(expandFolders(args));
  const texts = new Map<string, string>();
  for (const file of files) texts.set(file, readTextFile(file));
  const hasCfg = files.some((file) => file.endsWith('.cfg'));
  for (const [file, text] of texts) {
    if (!file.endsWith('.tla')) continue;
    for (const dependency of siblingDependencies(file, text))
      if (!texts.has(dependency)) texts.set(dependency, readTextFile(dependency));
    const cfg = file.replace(/tla$/, 'cfg');
    if (!hasCfg && files.includes(file) && existsSync(cfg)) texts.set(cfg, readTextFile(cfg));
  }
  const names = new Set([...texts.keys()].map((file) => basename(file)));
  for (const file of dependencies) if (!names.has(basename(file))) texts.set(file, readTextFile(file));
  return { files: Array.from(texts, ([file, text]) => ({ name: basename(file), text })) };
}

/** Unless a module is given, adds the one that a trace's header or a mapping names, if it is in the same directory. */
function withTraceSpecification(files: readonly string[]): readonly string[] {
  if (files.some((file) => file.endsWith('.tla'))) return files;
  for (const file of files.filter((name) => statSync(name, { throwIfNoEntry: false })?.isFile() === true)) {
    const text = readTextFile(file).trimStart();
    const header = file.endsWith('.json') ? text : (text.split('\n', 1)[0] ?? '');
    const module = ['model', 'spec']
      .flatMap((field) => new RegExp(`"${field}"\\s*:\\s*"(\\w+)"`).exec(header)?.[1] ?? [])
      .flatMap((name) => [`MC${name}`, name])
      .map((name) => join(dirname(file), name))
      .find(
        (path) =>
          existsSync(`${path}.tla`) &&
          (existsSync(`${path}.cfg`) || files.some((name) => name.endsWith('.cfg'))),
      );
    if (module !== undefined) return [...files, `${module}.tla`];
  }
  return files;
}

function expandFolders(args: readonly string[]): readonly string[] {
  return args.flatMap((name) =>
    isFolder(name) ? readdirSync(name).map((file) => join(name, file)) : [name],
  );
}

/** The files of a specification's modules, which include those of the user's that only a bundled module names. */
async function moduleFiles(file: string, cfg: string | undefined): Promise<readonly string[]> {
  try {
    // The deadline skips the PlusCal translator, whose result the page does not receive.
    const { modules } = await loadSpecification(file, { deadline: 0, cfgFile: openConfig(file, cfg) });
    return [...modules.values()].flatMap((module) =>
      (module.isBuiltIn ?? module.isBundled) === true ? [] : [module.file],
    );
  } catch (error) {
    // The page cannot see class files, so it would check the definitions that they replace. It shows other errors itself.
    if (!(error instanceof InputError) || error.code === 'java-override') throw error;
    return [];
  }
}

/** Finds the sibling modules that a module mentions. They must be embedded, because the page cannot read files. */
function siblingDependencies(file: string, text: string): readonly string[] {
  const identifiers = new Set(text.match(/\w+/g));
  return readdirSync(dirname(file))
    .filter((name) => name.endsWith('.tla') && identifiers.has(basename(name, '.tla')))
    .map((name) => join(dirname(file), name));
}

const isFolder = (name: string): boolean => statSync(name, { throwIfNoEntry: false })?.isDirectory() === true;

function readTextFile(file: string): string {
  try {
    return decodeText(readFileSync(file), { file });
  } catch (cause) {
    if (cause instanceof InputError) throw cause;
    throw new InputError('missing-file', 'no such file', { file }, { cause });
  }
}

/** Failure is ignored, because the file's path has already been printed. */
function openInBrowser(file: string): void {
  const openers: { readonly [platform: string]: string } = { darwin: 'open', win32: 'explorer' };
  const opener = spawn(openers[process.platform] ?? 'xdg-open', [file], { detached: true, stdio: 'ignore' });
  opener.on('error', () => {});
  opener.unref();
}
