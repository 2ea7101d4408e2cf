import { createHash } from 'node:crypto';
import { readFile } from 'node:fs/promises';
import { join, relative, sep } from 'node:path';
import { decodeText, InputError } from '@synod/tla';
import { specFile } from '@synod/tla/node';
import { withoutComments, withPlainBlanks } from './spec-text.js';

/** A file that a model is made of, as it was when it was read. */
export interface SourceFile {
  /** Its name in the folder of the specifications; of a cfg file that lies elsewhere, the way from there. */
  readonly name: string;
  /** The bytes that TLC is given of it. It reads UTF-8 without a mark only. */
  readonly content: Uint8Array;
  readonly text: string;
  /** Of the file itself. */
  readonly sha256: string;
}

/** The modules that a module's text names after EXTENDS or INSTANCE, each once, in the order of the text. */
export function referencedModules(text: string): readonly string[] {
  const code = withoutComments(text, { strings: 'blank' });
  const extended = Array.from(
    code.matchAll(/\bEXTENDS\s+(\w+(?:\s*,\s*\w+)*)/g),
    (match) => match[1] as string,
  );
  const instantiated = Array.from(code.matchAll(/\bINSTANCE\s+(\w+)/g), (match) => match[1] as string);
  return [...new Set([...extended.flatMap((names) => names.split(/\s*,\s*/)), ...instantiated])];
}

/**
 * The files of a model: its cfg, its module, and every module that this one reaches through EXTENDS and
 * INSTANCE and that `specFile` of `@synod/tla` finds. Others are TLC's own, and TLC complains if they are not.
 *
 * @param cfgFile the path of the cfg file, if it is not the one of the model's name in the folder
 * @returns the files in the order of their names
 * @throws InputError `no-model` if the model's module or cfg is missing
 */
export async function sourcesOf(
  model: string,
  folder: string,
  cfgFile?: string,
): Promise<readonly SourceFile[]> {
  const cfgName = cfgFile === undefined ? `${model}.cfg` : relative(folder, cfgFile).replaceAll(sep, '/');
  const found = new Map<string, SourceFile>();
  const awaited = [`${model}.tla`];
  for (let name = awaited.pop(); name !== undefined; name = awaited.pop()) {
    if (found.has(name)) continue;
    const file = await readSource(folder, name);
    if (file === undefined) continue;
    found.set(name, file);
    awaited.push(...referencedModules(file.text).map((module) => `${module}.tla`));
  }
  const cfg = await readSource(folder, cfgName);
  if (cfg !== undefined) found.set(cfg.name, cfg);
  for (const name of [`${model}.tla`, cfgName]) {
    if (found.has(name)) continue;
    const message = `the model ${model} needs this file, and it does not exist: correct the model's name, or write it`;
    throw new InputError('no-model', message, { file: join(folder, name) });
  }
  return [...found.values()].toSorted((left, right) => (left.name < right.name ? -1 : 1));
}

/** One file of the folder; nothing if there is none of that name. */
async function readSource(folder: string, name: string): Promise<SourceFile | undefined> {
  try {
    const file = specFile(folder, name);
    const bytes = await readFile(file);
    const text = decodeText(bytes, { file });
    const content = Buffer.from(name.endsWith('.cfg') ? withPlainBlanks(text) : text);
    return { name, content, text, sha256: sha256(bytes) };
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === 'ENOENT') return undefined;
    throw error;
  }
}

/** SHA-256 of some bytes, or of a text as UTF-8, in lower-case hexadecimal. */
export function sha256(content: Uint8Array | string): string {
  return createHash('sha256').update(content).digest('hex');
}
