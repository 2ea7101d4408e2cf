import { spawn } from 'node:child_process';
import { existsSync, mkdtempSync, readdirSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, dirname, join } from 'node:path';
import { didYouMean } from '@synod/conformance/internal';
import { type PageContent, pageModels, pageText } from '@synod/page';
import { logStories, stories } from '@synod/simulator';
import { decodeText, InputError } from '@synod/tla';

/** The options of `synod page`. */
export interface PageOptions {
  readonly out?: string;
}

/**
 * `synod page`: writes the page, and opens it.
 *
 * @param named files, or the name of a story or a model
 * @throws InputError for a file that cannot be read
 */
export function pageCommand(named: readonly string[], { out }: PageOptions): 0 {
  const text = pageText(contentOf(named));
  const file = out ?? join(mkdtempSync(join(tmpdir(), 'synod-')), 'synod.html');
  writeFileSync(file, text);
  console.log(`${file}${out === undefined ? ': if no browser opens, open it in one' : ''}`);
  if (out === undefined) openInBrowser(file);
  return 0;
}

/** The content that the page opens with: a place in it, or files and those beside them that they need. */
export function contentOf(named: readonly string[]): PageContent {
  const [first] = named;
  if (first === undefined) return {};
  if (named.length === 1 && !existsSync(first)) {
    const told = [...stories, ...logStories].map(({ name }) => name);
    if (told.includes(first)) return { place: `stories/${first}` };
    const models = pageModels();
    if (models.includes(first)) return { place: `specification/${first}` };
    const message = `there is no file, story or model ${first}${didYouMean(first, [...told, ...models])}`;
    throw new InputError('missing-file', message);
  }
  const files = named.flatMap((name) =>
    isFolder(name) ? readdirSync(name).map((file) => join(name, file)) : [name],
  );
  const texts = new Map<string, string>();
  for (const file of files) texts.set(file, textOf(file));
  const hasCfg = files.some((file) => file.endsWith('.cfg'));
  for (const [file, text] of texts) {
    if (!file.endsWith('.tla')) continue;
    for (const needed of neededBeside(file, text)) if (!texts.has(needed)) texts.set(needed, textOf(needed));
    const cfg = file.replace(/tla$/, 'cfg');
    if (!hasCfg && files.includes(file) && existsSync(cfg)) texts.set(cfg, textOf(cfg));
  }
  return { files: Array.from(texts, ([file, text]) => ({ name: basename(file), text })) };
}

/** The modules in the folder of a module that its text names: the page cannot look for them. */
function neededBeside(file: string, text: string): readonly string[] {
  const words = new Set(text.match(/\w+/g));
  return readdirSync(dirname(file))
    .filter((name) => name.endsWith('.tla') && words.has(basename(name, '.tla')))
    .map((name) => join(dirname(file), name));
}

const isFolder = (name: string): boolean => statSync(name, { throwIfNoEntry: false })?.isDirectory() === true;

function textOf(file: string): string {
  try {
    return decodeText(readFileSync(file), { file });
  } catch (cause) {
    if (cause instanceof InputError) throw cause;
    throw new InputError('missing-file', 'it cannot be read: there is no such file', { file }, { cause });
  }
}

/** Where nothing opens files, the line that names the file is enough. */
function openInBrowser(file: string): void {
  const openers: { readonly [platform: string]: string } = { darwin: 'open', win32: 'explorer' };
  const opener = spawn(openers[process.platform] ?? 'xdg-open', [file], { detached: true, stdio: 'ignore' });
  opener.on('error', () => {});
  opener.unref();
}
